import { Module } from '@nestjs/common';
import { RaftModule } from 'quorate/nest';
import { fromEnvironment } from 'quorate/raft';
import { serve } from 'quorate/server';
import { StoreController } from './store.controller.js';
import { Store, StoreModule } from './store.js';

@Module({
  imports: [
    StoreModule,
    RaftModule.forRootAsync({
      imports: [StoreModule],
      inject: [Store],
      useFactory: (stateMachine: Store) => ({
        ...fromEnvironment(),
        stateMachine,
        server: serve(),
      }),
    }),
  ],
  controllers: [StoreController],
})
export class AppModule {}
