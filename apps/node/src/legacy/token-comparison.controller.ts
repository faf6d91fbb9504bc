import { Controller, Get, Inject, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { TokenComparison } from '@quorate/contract';
import type { OpenNode } from '@quorate/embed/internals';
import { routes } from '@quorate/services/routes';
import { Tokens } from '../access/tokens.js';
import { Endpoint } from '../http/endpoint.js';
import { OPEN_NODE } from '../injection-tokens.js';

/** Members of version 0.2 compare their tokens over HTTP. */
@ApiTags('node')
@Controller()
export class TokenComparisonController {
  constructor(
    @Inject(OPEN_NODE) private readonly open: OpenNode,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {}

  /** Without `answer`, such a member shows the result of the comparison as unknown. */
  @Get('tokens/comparison')
  @Endpoint(routes.compareTokens, 'Deprecated: token comparison for members that run version 0.2')
  compareTokens(@Query({ schema: routes.compareTokens.query }) _query: unknown): TokenComparison {
    return { id: this.open.node.status.id, ...(this.tokens === null && { answer: null }) };
  }
}
