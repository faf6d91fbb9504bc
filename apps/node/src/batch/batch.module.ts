import { Module } from '@nestjs/common';
import { KvModule } from '../kv/kv.module.js';
import { BatchAnswers } from './batch-answers.js';
import { BatchController } from './batch.controller.js';

@Module({ imports: [KvModule], controllers: [BatchController], providers: [BatchAnswers] })
export class BatchModule {}
