import { type DynamicModule, Module } from '@nestjs/common';
import { Certificates, Log, type ServedNode, type ServerContext } from '@quorate/embed/internals';
import { OriginGuard } from '@quorate/http';
import { RaftModule } from '@quorate/nest';
import {
  FaultsService,
  LeadershipService,
  MembershipService,
  NodeBudget,
  TraceService,
} from '@quorate/services';
import { Audit } from './access/audit.js';
import { Tokens } from './access/tokens.js';
import { ClusterGuard } from './cluster/cluster.guard.js';
import { ClusterService } from './cluster/cluster.service.js';
import { JoinService } from './cluster/join.service.js';
import { TokenChecks } from './cluster/token-checks.js';
import { AccessController } from './controllers/access.controller.js';
import { ClusterController } from './controllers/cluster.controller.js';
import { FaultsController } from './controllers/faults.controller.js';
import { HashController } from './controllers/hash.controller.js';
import { HealthController } from './controllers/health.controller.js';
import { LeadershipController } from './controllers/leadership.controller.js';
import { LogController } from './controllers/log.controller.js';
import { MembershipController } from './controllers/membership.controller.js';
import { MetricsController } from './controllers/metrics.controller.js';
import { NoRouteController } from './controllers/no-route.controller.js';
import { OpenApiController } from './controllers/openapi.controller.js';
import { ProcessController } from './controllers/process.controller.js';
import { SnapshotsController } from './controllers/snapshots.controller.js';
import { NodeGateway } from './gateway/node.gateway.js';
import { AccessGuard } from './http/access.guard.js';
import { AllowedMethods } from './http/allowed-methods.js';
import { LargeResponses } from './http/large-responses.js';
import {
  CONFIG,
  OWN_PROCESS,
  READ_LOG,
  READ_STATUS,
  READ_UNREADINESS,
  RUN_ID,
  WARNINGS,
} from './injection-tokens.js';
import { MetricsService } from './metrics/metrics.service.js';
import { RequestCounter } from './metrics/request-counter.js';
import { ApiDocument } from './openapi/api-document.js';
import { type OwnProcess, ProcessService } from './process/process.service.js';

/** What the server creates before its modules. */
export interface ServerParts extends ServerContext {
  readonly tokens: Tokens | null;
  readonly origins: OriginGuard;
  readonly own: OwnProcess | null;
}

const shared = [
  AccessGuard,
  Audit,
  ClusterGuard,
  LargeResponses,
  MetricsService,
  NodeGateway,
  RequestCounter,
];

/**
 * The half of the server that works with any state machine: status, health, metrics, the stream,
 * membership, the log and backups.
 */
@Module({
  // This is also their order in the OpenAPI document.
  controllers: [
    NoRouteController,
    AccessController,
    ClusterController,
    HealthController,
    MembershipController,
    LeadershipController,
    FaultsController,
    ProcessController,
    LogController,
    SnapshotsController,
    HashController,
    MetricsController,
    OpenApiController,
  ],
  providers: [
    ...shared,
    AllowedMethods,
    ApiDocument,
    ClusterService,
    JoinService,
    ProcessService,
    TokenChecks,
  ],
  exports: shared,
})
export class ClusterModule {
  /** Provides the open node as `RaftService`, and its services, to all modules. */
  static forRoot(parts: ServerParts, served: ServedNode): DynamicModule {
    const providers = [
      { provide: CONFIG, useValue: parts.config },
      { provide: Log, useValue: parts.log },
      { provide: Certificates, useValue: parts.certificates },
      { provide: Tokens, useValue: parts.tokens },
      { provide: OriginGuard, useValue: parts.origins },
      { provide: OWN_PROCESS, useValue: parts.own },
      { provide: RUN_ID, useValue: served.run },
      { provide: READ_STATUS, useValue: served.status },
      { provide: READ_UNREADINESS, useValue: served.unreadiness },
      { provide: READ_LOG, useValue: served.readLog },
      { provide: WARNINGS, useValue: served.warnings },
      { provide: NodeBudget, useValue: served.budget },
      { provide: MembershipService, useValue: served.membership },
      { provide: LeadershipService, useValue: served.leadership },
      { provide: FaultsService, useValue: served.faults },
      { provide: TraceService, useValue: served.trace },
    ];
    const imports = [RaftModule.forNode(served.node)];
    return { module: ClusterModule, global: true, imports, providers, exports: providers };
  }
}
