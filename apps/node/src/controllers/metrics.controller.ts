import { Controller, Get, Header, Req } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { routes } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { content, Endpoint, WithoutQuery } from '../http/endpoint.js';
import { contentType } from '../metrics/exposition.js';
import { MetricsService } from '../metrics/metrics.service.js';

@ApiTags('node')
@Controller()
export class MetricsController {
  constructor(private readonly metrics: MetricsService) {}

  @Get('metrics')
  @Endpoint(routes.getMetrics, 'Read Prometheus metrics', { answer: content('text/plain') })
  @Header('content-type', contentType)
  getMetrics(@Req() { token }: FastifyRequest, @WithoutQuery() _query: unknown): string {
    return this.metrics.scrape(token);
  }
}
