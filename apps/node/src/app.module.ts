import { type DynamicModule, Module, StandardSchemaValidationPipe } from '@nestjs/common';
import { APP_FILTER, APP_GUARD, APP_PIPE } from '@nestjs/core';
import {
  Certificates,
  Log,
  NodeMachine,
  type OpenNode,
  type NodeEnvironment,
} from '@quorate/embed/internals';
import { invalidRequest, OriginGuard } from '@quorate/http';
import { RaftModule } from '@quorate/nest';
import {
  BatchService,
  FaultsService,
  KvService,
  LeadershipService,
  LeaseService,
  LimitService,
  LockService,
  MembershipService,
  NodeBudget,
  TraceService,
  UsageService,
  WatchService,
} from '@quorate/services';
import { Audit } from './access/audit.js';
import { Tokens } from './access/tokens.js';
import { ClusterGuard } from './cluster/cluster.guard.js';
import { ClusterService } from './cluster/cluster.service.js';
import { JoinService } from './cluster/join.service.js';
import { TokenChecks } from './cluster/token-checks.js';
import { AccessController } from './controllers/access.controller.js';
import { BatchController } from './controllers/batch.controller.js';
import { ClusterController } from './controllers/cluster.controller.js';
import { FaultsController } from './controllers/faults.controller.js';
import { HealthController } from './controllers/health.controller.js';
import { KeysController } from './controllers/keys.controller.js';
import { LeadershipController } from './controllers/leadership.controller.js';
import { LeasesController } from './controllers/leases.controller.js';
import { LimitsController } from './controllers/limits.controller.js';
import { LocksController } from './controllers/locks.controller.js';
import { LogController } from './controllers/log.controller.js';
import { MembershipController } from './controllers/membership.controller.js';
import { MetricsController } from './controllers/metrics.controller.js';
import { NoRouteController } from './controllers/no-route.controller.js';
import { OpenApiController } from './controllers/openapi.controller.js';
import { ProcessController } from './controllers/process.controller.js';
import { SetGetRemoveController } from './controllers/set-get-remove.controller.js';
import { SnapshotsController } from './controllers/snapshots.controller.js';
import { StatesController } from './controllers/states.controller.js';
import { TxnController } from './controllers/txn.controller.js';
import { UsageController } from './controllers/usage.controller.js';
import { WatchController } from './controllers/watch.controller.js';
import { ChannelReports } from './gateway/channel-reports.js';
import { ChannelGateway } from './gateway/channel.gateway.js';
import { NodeGateway } from './gateway/node.gateway.js';
import { RouterService } from './gateway/router.service.js';
import { AccessGuard } from './http/access.guard.js';
import { AllowedMethods } from './http/allowed-methods.js';
import { ErrorFilter } from './http/error-filter.js';
import { LargeResponses } from './http/large-responses.js';
import {
  CONFIG,
  OWN_PROCESS,
  READ_STATUS,
  RUN_ID,
  STOP_SIGNAL,
  WARNINGS,
} from './injection-tokens.js';
import { MetricsService } from './metrics/metrics.service.js';
import { RequestCounter } from './metrics/request-counter.js';
import { ApiDocument } from './openapi/api-document.js';
import { type OwnProcess, ProcessService } from './process/process.service.js';

/** The HTTP and WebSocket interfaces of one member of a cluster. */
@Module({
  // This is also the order of the OpenAPI document.
  controllers: [
    AccessController,
    NoRouteController,
    KeysController,
    SetGetRemoveController,
    UsageController,
    LimitsController,
    BatchController,
    TxnController,
    LeasesController,
    LocksController,
    WatchController,
    ClusterController,
    HealthController,
    MembershipController,
    LeadershipController,
    FaultsController,
    ProcessController,
    LogController,
    SnapshotsController,
    StatesController,
    MetricsController,
    OpenApiController,
  ],
  providers: [
    // Guards run in this order, so only an authorised client learns the cluster id. `useExisting` shares each guard with the
    // channels, which call it directly.
    { provide: APP_GUARD, useExisting: AccessGuard },
    { provide: APP_GUARD, useExisting: ClusterGuard },
    {
      provide: APP_PIPE,
      useFactory: () => new StandardSchemaValidationPipe({ exceptionFactory: invalidRequest }),
    },
    { provide: APP_FILTER, useClass: ErrorFilter },
    AccessGuard,
    AllowedMethods,
    ApiDocument,
    Audit,
    ChannelGateway,
    ChannelReports,
    ClusterGuard,
    ClusterService,
    JoinService,
    LargeResponses,
    MetricsService,
    NodeGateway,
    ProcessService,
    RequestCounter,
    TokenChecks,
  ],
})
export class AppModule {
  /** Provides the open node as `RaftService`, and its services, which the embedded client shares. */
  static forRoot(
    { config, log, certificates }: NodeEnvironment,
    open: OpenNode,
    tokens: Tokens | null,
    origins: OriginGuard,
    own: OwnProcess | null,
  ): DynamicModule {
    return {
      module: AppModule,
      imports: [RaftModule.forNode(open.node)],
      providers: [
        { provide: CONFIG, useValue: config },
        { provide: Log, useValue: log },
        { provide: Certificates, useValue: certificates },
        { provide: Tokens, useValue: tokens },
        { provide: OriginGuard, useValue: origins },
        { provide: OWN_PROCESS, useValue: own },
        { provide: RUN_ID, useValue: open.run },
        { provide: READ_STATUS, useValue: open.status },
        { provide: STOP_SIGNAL, useValue: open.stopped },
        { provide: WARNINGS, useValue: open.warnings },
        { provide: NodeMachine, useValue: open.machine },
        { provide: NodeBudget, useValue: open.budget },
        { provide: KvService, useValue: open.kv },
        { provide: BatchService, useValue: open.batch },
        { provide: UsageService, useValue: open.usage },
        { provide: LimitService, useValue: open.limits },
        { provide: LeaseService, useValue: open.leases },
        { provide: LockService, useValue: open.locks },
        { provide: WatchService, useValue: open.watches },
        { provide: MembershipService, useValue: open.membership },
        { provide: LeadershipService, useValue: open.leadership },
        { provide: FaultsService, useValue: open.faults },
        { provide: TraceService, useValue: open.trace },
        { provide: RouterService, useValue: new RouterService(open) },
      ],
    };
  }
}
