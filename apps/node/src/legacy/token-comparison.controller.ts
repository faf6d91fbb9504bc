import { Controller, Get, Inject, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { TokenComparison } from '@quorate/contract';
import { RaftService } from '@quorate/nest';
import { routes } from '@quorate/services/routes';
import { Tokens } from '../access/tokens.js';
import { Endpoint } from '../http/endpoint.js';

/** Members of version 0.2 compare their tokens over HTTP. */
@ApiTags('node')
@Controller()
export class TokenComparisonController {
  constructor(
    private readonly raft: RaftService,
    @Inject(Tokens) private readonly tokens: Tokens | null,
  ) {}

  /** Without `answer`, such a member shows the result of the comparison as unknown. */
  @Get('tokens/comparison')
  @Endpoint(routes.compareTokens, 'Deprecated: token comparison for members that run version 0.2')
  compareTokens(@Query({ schema: routes.compareTokens.query }) _query: unknown): TokenComparison {
    return { id: this.raft.node.status.id, ...(this.tokens === null && { answer: null }) };
  }
}
