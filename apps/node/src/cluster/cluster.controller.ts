import { Controller, Get, Query } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import {
  Healthy,
  NodeStatus,
  NodeVersion,
  NoQuery,
  TokenComparison,
  TokenQuery,
} from '@quorate/contract';
import { Endpoint } from '../http/endpoint.js';
import { versions } from '../version.js';
import { ClusterService } from './cluster.service.js';
import { TokenChecks } from './token-checks.js';

/** Status and health of this node. */
@ApiTags('node')
@Controller()
export class ClusterController {
  constructor(
    private readonly cluster: ClusterService,
    private readonly tokenChecks: TokenChecks,
  ) {}

  @Get('status')
  @Endpoint({
    summary: 'Read what this node knows about itself',
    role: 'reader',
    limited: 'allowed',
    answer: NodeStatus,
  })
  getStatus(@Query({ schema: NoQuery }) _query: NoQuery): NodeStatus {
    return this.cluster.status;
  }

  @Get('version')
  @Endpoint({
    summary: 'Read the versions of Quorate and Node.js',
    role: 'reader',
    limited: 'allowed',
    answer: NodeVersion,
  })
  getVersion(@Query({ schema: NoQuery }) _query: NoQuery): NodeVersion {
    return versions;
  }

  @Get('tokens/comparison')
  @Endpoint({
    summary: 'Deprecated: answers members of version 0.2, which compare tokens here',
    role: 'anyone',
    answer: TokenComparison,
  })
  compareTokens(@Query({ schema: TokenQuery }) _query: TokenQuery): TokenComparison {
    return this.tokenChecks.olderAnswer;
  }

  @Get('health/live')
  @Endpoint({ summary: 'Check that the process answers', role: 'anyone', answer: Healthy })
  checkLive(@Query({ schema: NoQuery }) _query: NoQuery): Healthy {
    return { status: 'ok' };
  }

  @Get('health/ready')
  @Endpoint({
    summary: 'Check that this node serves and has caught up',
    role: 'anyone',
    answer: Healthy,
    errors: [503],
  })
  checkReady(@Query({ schema: NoQuery }) _query: NoQuery): Healthy {
    this.cluster.checkReady();
    return { status: 'ok' };
  }
}
