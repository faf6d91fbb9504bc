import { Module } from '@nestjs/common';
import { ClusterModule } from '../cluster/cluster.module.js';
import { WatchModule } from '../watch/watch.module.js';
import { MetricsController } from './metrics.controller.js';
import { RequestCounter } from './request-counter.js';

@Module({
  imports: [ClusterModule, WatchModule],
  controllers: [MetricsController],
  providers: [RequestCounter],
})
export class MetricsModule {}
