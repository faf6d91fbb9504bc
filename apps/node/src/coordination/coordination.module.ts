import { Module } from '@nestjs/common';
import { KvModule } from '../kv/kv.module.js';
import { LeasesController } from './leases.controller.js';
import { LocksController } from './locks.controller.js';
import { TxnController } from './txn.controller.js';

/** Transactions, leases and locks. */
@Module({ imports: [KvModule], controllers: [TxnController, LeasesController, LocksController] })
export class CoordinationModule {}
