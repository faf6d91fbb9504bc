import { Module } from '@nestjs/common';
import { KvStateModule } from '../kv/kv.module.js';
import { WatchModule } from '../watch/watch.module.js';
import { MetricsController } from './metrics.controller.js';
import { RequestCounter } from './request-counter.js';

@Module({
  imports: [KvStateModule, WatchModule],
  controllers: [MetricsController],
  providers: [RequestCounter],
})
export class MetricsModule {}
