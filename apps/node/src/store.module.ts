import { type DynamicModule, Module } from '@nestjs/common';
import { NodeMachine, type OpenNode } from '@quorate/embed/internals';
import {
  BatchService,
  HistoryService,
  KvService,
  LeaseService,
  LimitService,
  LockService,
  UsageService,
  WatchService,
} from '@quorate/services';
import { BatchController } from './controllers/batch.controller.js';
import { HistoryController } from './controllers/history.controller.js';
import { KeysController } from './controllers/keys.controller.js';
import { LeasesController } from './controllers/leases.controller.js';
import { LimitsController } from './controllers/limits.controller.js';
import { LocksController } from './controllers/locks.controller.js';
import { SetGetRemoveController } from './controllers/set-get-remove.controller.js';
import { StatesController } from './controllers/states.controller.js';
import { TxnController } from './controllers/txn.controller.js';
import { UsageController } from './controllers/usage.controller.js';
import { WatchController } from './controllers/watch.controller.js';
import { ChannelReports } from './gateway/channel-reports.js';
import { ChannelGateway } from './gateway/channel.gateway.js';
import { KeysGateway } from './gateway/keys.gateway.js';
import { RouterService } from './gateway/router.service.js';
import { StoreMetrics } from './metrics/store-metrics.js';

/**
 * The half of the server that needs the key-value store: keys, leases, locks, watches and states.
 */
@Module({
  // This is also their order in the OpenAPI document.
  controllers: [
    KeysController,
    SetGetRemoveController,
    HistoryController,
    UsageController,
    LimitsController,
    BatchController,
    TxnController,
    LeasesController,
    LocksController,
    WatchController,
    StatesController,
  ],
  providers: [ChannelGateway, ChannelReports, KeysGateway, StoreMetrics],
})
export class StoreModule {
  /** Provides the store's services, which the embedded client shares. */
  static forRoot(open: OpenNode): DynamicModule {
    return {
      module: StoreModule,
      providers: [
        { provide: NodeMachine, useValue: open.machine },
        { provide: KvService, useValue: open.kv },
        { provide: BatchService, useValue: open.batch },
        { provide: HistoryService, useValue: open.history },
        { provide: UsageService, useValue: open.usage },
        { provide: LimitService, useValue: open.limits },
        { provide: LeaseService, useValue: open.leases },
        { provide: LockService, useValue: open.locks },
        { provide: WatchService, useValue: open.watches },
        { provide: RouterService, useValue: new RouterService(open) },
      ],
    };
  }
}
