import { Controller, Get, Header, Inject, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { Certificates, type OpenNode } from '@quorate/embed/internals';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { ClusterService } from '../cluster/cluster.service.js';
import { content, Endpoint, WithoutQuery } from '../http/endpoint.js';
import { OPEN_NODE } from '../injection-tokens.js';
import { contentType, exposition } from '../metrics/exposition.js';
import { metricsOf } from '../metrics/metrics.js';
import { RequestCounter } from '../metrics/request-counter.js';

@ApiTags('node')
@Controller()
export class MetricsController {
  constructor(
    @Inject(OPEN_NODE) private readonly open: OpenNode,
    private readonly cluster: ClusterService,
    private readonly certificates: Certificates,
    private readonly requests: RequestCounter,
  ) {}

  @Get('metrics')
  @Endpoint(routes.getMetrics, 'Read Prometheus metrics', { answer: content('text/plain') })
  @Header('content-type', contentType)
  getMetrics(
    @Req() { server: { connections }, token: caller }: FastifyRequest,
    @WithoutQuery() _query: unknown,
  ): string {
    const { open, cluster, certificates, requests } = this;
    return exposition(metricsOf({ open, cluster, certificates, requests, connections, caller }));
  }
}
