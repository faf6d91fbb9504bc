import { Module } from '@nestjs/common';
import type { Config } from '@quorate/embed/internals';
import { FormsController } from './forms.controller.js';
import { KeyController } from './key.controller.js';
import { CONFIG } from '../config/config.module.js';
import { LargeAnswers } from '../http/large-answers.js';
import { KvController } from './kv.controller.js';
import { TouchController } from './touch.controller.js';

const largeAnswers = {
  provide: LargeAnswers,
  inject: [CONFIG],
  useFactory: ({ memory }: Config) => new LargeAnswers(memory.bufferBytes),
};

/** The REST interface of the store. */
@Module({
  controllers: [TouchController, KeyController, KvController, FormsController],
  providers: [largeAnswers],
  exports: [LargeAnswers],
})
export class KvModule {}
