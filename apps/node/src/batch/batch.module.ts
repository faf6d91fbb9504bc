import { Module } from '@nestjs/common';
import { KvModule } from '../kv/kv.module.js';
import { BatchController } from './batch.controller.js';

@Module({ imports: [KvModule], controllers: [BatchController] })
export class BatchModule {}
