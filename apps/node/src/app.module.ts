import { type DynamicModule, Module } from '@nestjs/common';
import {
  attributesOf,
  type Certificates,
  type Config,
  type Log,
  logLimits,
  storesOf,
} from '@quorate/embed/internals';
import type { RaftNodeOptions } from '@quorate/raft';
import type { Tokens } from './access/tokens.js';
import { BatchModule } from './batch/batch.module.js';
import { ClusterModule } from './cluster/cluster.module.js';
import { CONFIG, ConfigModule } from './config/config.module.js';
import { CoordinationModule } from './coordination/coordination.module.js';
import { EntriesModule } from './entries/entries.module.js';
import { EventsModule } from './events/events.module.js';
import { FaultsModule } from './faults/faults.module.js';
import { GatewayModule } from './gateway/gateway.module.js';
import { type KvResult, KvStateMachine, quotaAttributes } from '@quorate/kv';
import { AllowedMethods } from './http/allowed-methods.js';
import { NoRouteController } from './http/no-route.controller.js';
import { KvModule, KvStateModule } from './kv/kv.module.js';
import { MetricsModule } from './metrics/metrics.module.js';
import { OpenApiModule } from './openapi/openapi.module.js';
import { PeerTransport } from './peers/peer-transport.js';
import { PeersModule } from './peers/peers.module.js';
import { type ApplicationOptions, RaftModule } from '@quorate/nest';
import { SnapshotsModule } from './snapshots/snapshots.module.js';
import { WatchModule } from './watch/watch.module.js';

/** One member of a cluster: a Raft node, its key-value store, and the HTTP and WebSocket interfaces. */
@Module({})
export class AppModule {
  static forRoot(
    config: Config,
    log: Log,
    certificates: Certificates,
    tokens: Tokens | null,
  ): DynamicModule {
    return {
      module: AppModule,
      imports: [
        ConfigModule.forRoot(config, log, certificates, tokens),
        RaftModule.forRootAsync({
          imports: [KvStateModule, PeersModule],
          inject: [CONFIG, KvStateMachine, PeerTransport],
          useFactory: raftOptions,
        }),
        KvModule,
        BatchModule,
        CoordinationModule,
        WatchModule,
        ClusterModule,
        FaultsModule,
        EntriesModule,
        SnapshotsModule,
        EventsModule,
        GatewayModule,
        MetricsModule,
        OpenApiModule,
      ],
      controllers: [NoRouteController],
      providers: [AllowedMethods],
    };
  }
}

function raftOptions(
  config: Config,
  stateMachine: KvStateMachine,
  { transport }: PeerTransport,
): RaftNodeOptions<KvResult> & ApplicationOptions {
  return {
    // Watches and waits for locks do not end by themselves, and clients continue at another node.
    drainMs: 0,
    // EventFeed logs them.
    logEvents: false,
    id: config.id,
    stateMachine,
    ...storesOf(config),
    transport,
    attributes: { ...attributesOf(config), ...quotaAttributes(config.memory.quotaBytes) },
    initialMembers: config.initialMembers,
    timing: config.timing,
    elections: { priority: config.priority },
    limits: {
      ...logLimits(config.memory),
      ...(config.snapshots.everyEntries !== null && {
        snapshotEntries: config.snapshots.everyEntries,
        snapshotPercent: 0,
      }),
      trailingEntries: config.snapshots.trailingEntries,
    },
    leaseReads: config.leaseReads,
    skipCommands: config.skipCommands,
    ...(config.autopilot !== null && { autopilot: config.autopilot }),
  };
}
