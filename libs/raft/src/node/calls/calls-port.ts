import type { Refusal } from '../../core/message.js';
import type { RaftError } from '../../errors.js';
import type { Applied } from '../../replica/sessions/applied.js';
import type { Call, Read, Write } from './call.js';

/** What the queues of calls may ask of `Calls`. Each queue picks the members that it uses. */
export interface CallsPort<Result> {
  newId(): number;
  /** Sends later in this turn of the event loop, so that all calls of the turn go together. */
  flushSoon(): void;
  serve(read: Read): void;
  refuse(call: Call<Result>, refusal: Refusal): void;
  refuseForGood(call: Call<Result>, refusal: Refusal): void;
  /** The attempt failed, or its outcome is unknown: send the call again if that is safe, else reject it. */
  lose(write: Write<Result>, error: RaftError): void;
  /** The entry of this write is applied. */
  settle(write: Write<Result>, applied: Applied<Result>): void;
}
