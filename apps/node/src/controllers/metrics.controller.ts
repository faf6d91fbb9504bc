import { Controller, Get, Header } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { routes } from '@quorate/services/routes';
import { content, Endpoint } from '../http/endpoint.js';
import { Context, type HttpContext } from '../http/http-context.js';
import { contentType } from '../metrics/exposition.js';
import { MetricsService } from '../metrics/metrics.service.js';

@ApiTags('node')
@Controller()
export class MetricsController {
  constructor(private readonly metrics: MetricsService) {}

  @Get('metrics')
  @Endpoint(routes.getMetrics, 'Read Prometheus metrics', { answer: content('text/plain') })
  @Header('content-type', contentType)
  getMetrics(@Context() { caller }: HttpContext): string {
    return this.metrics.scrape(caller);
  }
}
