import { type DynamicModule, Module } from '@nestjs/common';
import { NodeMachine, type OpenNode, Watches } from '@quorate/embed/internals';
import { KvStateMachine } from '@quorate/kv';
import { RaftModule } from '@quorate/nest';
import {
  BatchService,
  FaultsService,
  KvService,
  LeadershipService,
  LeaseService,
  LockService,
  MembershipService,
  NodeBudget,
  TraceService,
} from '@quorate/services';

/** Injection token of the `OpenNode`. */
export const OPEN_NODE = Symbol('OpenNode');

/** Provides the node and its services to all modules. The client in the node's process uses the same ones. */
@Module({})
export class HostModule {
  static forRoot(open: OpenNode): DynamicModule {
    const providers = [
      { provide: OPEN_NODE, useValue: open },
      { provide: NodeMachine, useValue: open.machine },
      { provide: KvStateMachine, useValue: open.store },
      { provide: NodeBudget, useValue: open.budget },
      { provide: TraceService, useValue: open.trace },
      { provide: KvService, useValue: open.kv },
      { provide: BatchService, useValue: open.batch },
      { provide: LeaseService, useValue: open.leases },
      { provide: LockService, useValue: open.locks },
      { provide: Watches, useValue: open.watches },
      { provide: MembershipService, useValue: open.membership },
      { provide: LeadershipService, useValue: open.leadership },
      { provide: FaultsService, useValue: new FaultsService(open.node.status.id, open.faults) },
    ];
    return {
      module: HostModule,
      global: true,
      imports: [RaftModule.forNode(open.node)],
      providers,
      exports: providers.map(({ provide }) => provide),
    };
  }
}
