import { Module } from '@nestjs/common';
import { FormsController } from './forms.controller.js';
import { KeyController } from './key.controller.js';
import { LargeAnswers } from '../http/large-answers.js';
import { KvController } from './kv.controller.js';
import { TouchController } from './touch.controller.js';
import { UsageController } from './usage.controller.js';

/** The REST interface of the store. */
@Module({
  controllers: [TouchController, KeyController, KvController, FormsController, UsageController],
  providers: [LargeAnswers],
  exports: [LargeAnswers],
})
export class KvModule {}
