import { Module } from '@nestjs/common';
import { KvService, KvStateMachine, LeaseService, LockService } from '@quorate/kv';
import { RaftService } from '@quorate/nest';
import { KvModule, KvStateModule } from '../kv/kv.module.js';
import { LeasesController } from './leases.controller.js';
import { LocksController } from './locks.controller.js';
import { TxnController } from './txn.controller.js';

const leases = {
  provide: LeaseService,
  inject: [KvService, KvStateMachine],
  useFactory: (kv: KvService, machine: KvStateMachine) => new LeaseService(kv, machine),
};

const locks = {
  provide: LockService,
  inject: [RaftService, KvService, KvStateMachine],
  useFactory: (raft: RaftService, kv: KvService, machine: KvStateMachine) =>
    new LockService(raft, kv, machine),
};

/** Transactions, leases and locks. */
@Module({
  imports: [KvModule, KvStateModule],
  controllers: [TxnController, LeasesController, LocksController],
  providers: [leases, locks],
})
export class CoordinationModule {}
