import { Module } from '@nestjs/common';
import { BatchService, KvService } from '@quorate/kv';
import { RaftService } from '@quorate/nest';
import { KvModule } from '../kv/kv.module.js';
import { BatchAnswers } from './batch-answers.js';
import { BatchController } from './batch.controller.js';

const service = {
  provide: BatchService,
  inject: [RaftService, KvService],
  useFactory: (raft: RaftService, kv: KvService) => new BatchService(raft, kv),
};

@Module({ imports: [KvModule], controllers: [BatchController], providers: [service, BatchAnswers] })
export class BatchModule {}
