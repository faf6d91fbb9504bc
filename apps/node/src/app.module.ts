import { type DynamicModule, Module } from '@nestjs/common';
import type { OpenNode, Surroundings } from '@quorate/embed/internals';
import { AccessController } from './http/access.controller.js';
import type { Tokens } from './access/tokens.js';
import { BatchModule } from './batch/batch.module.js';
import { ClusterModule } from './cluster/cluster.module.js';
import { ConfigModule } from './config/config.module.js';
import { CoordinationModule } from './coordination/coordination.module.js';
import { EntriesModule } from './entries/entries.module.js';
import { EventsModule } from './events/events.module.js';
import { FaultsModule } from './faults/faults.module.js';
import { GatewayModule } from './gateway/gateway.module.js';
import { HostModule } from './host/host.module.js';
import { AllowedMethods } from './http/allowed-methods.js';
import { NoRouteController } from './http/no-route.controller.js';
import { KvModule } from './kv/kv.module.js';
import { MetricsModule } from './metrics/metrics.module.js';
import { OpenApiModule } from './openapi/openapi.module.js';
import { SnapshotsModule } from './snapshots/snapshots.module.js';
import { StatesModule } from './states/states.module.js';
import { WatchModule } from './watch/watch.module.js';

/** The HTTP and WebSocket interfaces of one member of a cluster. */
@Module({})
export class AppModule {
  static forRoot(
    { config, log, certificates }: Surroundings,
    open: OpenNode,
    tokens: Tokens | null,
  ): DynamicModule {
    return {
      module: AppModule,
      imports: [
        ConfigModule.forRoot(config, log, certificates, tokens),
        HostModule.forRoot(open),
        KvModule,
        BatchModule,
        CoordinationModule,
        WatchModule,
        ClusterModule,
        FaultsModule,
        EntriesModule,
        SnapshotsModule,
        StatesModule,
        EventsModule,
        GatewayModule,
        MetricsModule,
        OpenApiModule,
      ],
      controllers: [AccessController, NoRouteController],
      providers: [AllowedMethods],
    };
  }
}
