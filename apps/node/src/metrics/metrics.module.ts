import { Module } from '@nestjs/common';
import { WatchModule } from '../watch/watch.module.js';
import { MetricsController } from './metrics.controller.js';
import { RequestCounter } from './request-counter.js';

@Module({
  imports: [WatchModule],
  controllers: [MetricsController],
  providers: [RequestCounter],
})
export class MetricsModule {}
