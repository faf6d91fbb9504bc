import { Module } from '@nestjs/common';
import type { Config } from '@quorate/embed/internals';
import { FormsController } from './forms.controller.js';
import { KeyController } from './key.controller.js';
import { type KvResult, KvService, KvStateMachine } from '@quorate/kv';
import { TraceService } from '@quorate/observe';
import { RaftService } from '@quorate/nest';
import { CONFIG } from '../config/config.module.js';
import { LargeAnswers } from '../http/large-answers.js';
import { KvController } from './kv.controller.js';
import { TouchController } from './touch.controller.js';
import { TraceModule } from '../trace/trace.module.js';

/** The state machine of the store, without its REST interface. */
@Module({ providers: [KvStateMachine], exports: [KvStateMachine] })
export class KvStateModule {}

const service = {
  provide: KvService,
  inject: [RaftService, KvStateMachine, TraceService, CONFIG],
  useFactory: (
    raft: RaftService<KvResult>,
    machine: KvStateMachine,
    trace: TraceService,
    { timing }: Config,
  ) => new KvService(raft, machine, trace, timing),
};

const largeAnswers = {
  provide: LargeAnswers,
  inject: [CONFIG],
  useFactory: ({ memory }: Config) => new LargeAnswers(memory.bufferBytes),
};

/** The REST interface of the store. */
@Module({
  imports: [KvStateModule, TraceModule],
  controllers: [TouchController, KeyController, KvController, FormsController],
  providers: [service, largeAnswers],
  exports: [KvService, LargeAnswers],
})
export class KvModule {}
