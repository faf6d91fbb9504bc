import { Module } from '@nestjs/common';
import { FaultsService } from '@quorate/admin';
import type { Config } from '@quorate/embed/internals';
import { CONFIG } from '../config/config.module.js';
import { PeerTransport } from '../peers/peer-transport.js';
import { PeersModule } from '../peers/peers.module.js';
import { FaultsController } from './faults.controller.js';

const service = {
  provide: FaultsService,
  inject: [CONFIG, PeerTransport],
  useFactory: ({ id }: Config, { faults }: PeerTransport) => new FaultsService(id, faults),
};

@Module({ imports: [PeersModule], controllers: [FaultsController], providers: [service] })
export class FaultsModule {}
