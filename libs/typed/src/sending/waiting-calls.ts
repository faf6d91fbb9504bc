import { RaftError } from '@quorate/raft';
import type { Fence } from '../action-options.js';
import { type EncodedResult, resultOf } from '../calls.js';
import type { TypedResult } from '../commands.js';
import type { Action } from '../definition.js';
import { tryAgain } from './proposer.js';

const batchLimit = { calls: 1024, characters: 256 * 1024 };
const waitingLimit = { calls: 262_144, characters: 64 * 1024 * 1024 };

/** A call that has not ended. */
export interface Waiting extends Omit<PromiseWithResolvers<unknown>, 'promise'> {
  readonly action: string;
  readonly act: Action;
  /** The JSON of a `Call`. */
  readonly call: string;
  /** null unless they are all scalars. Each run decodes other arguments anew, because an action may change them. */
  readonly args: readonly unknown[] | null;
  readonly key: string | undefined;
  readonly fence?: Fence | undefined;
  deadline: number;
  hasRun: boolean;
  /** Whether the log may still accept a change with this call. */
  isInFlight?: boolean;
  /** The caller has got this error, and no longer waits. The call keeps its place in the list, but does not run again. */
  abandoned?: RaftError;
  /** Whether the log has refused its batch for the quota. */
  metFullStore?: boolean;
}

export type CallReply = { readonly answer: EncodedResult } | { readonly error: RaftError };

/** The reply to a call, from the result that its idempotency key keeps. */
export function keptReply(result: TypedResult): CallReply {
  const answer = typeof result === 'object' ? result[0] : undefined;
  if (answer === undefined) throw new Error('the result of a command lacks the outcome of a call');
  return { answer };
}

export function settle(waiting: Waiting, reply: CallReply): void {
  if ('error' in reply) return waiting.reject(reply.error);
  try {
    waiting.resolve(resultOf(waiting.action, reply.answer));
  } catch (error) {
    waiting.reject(error);
  }
}

/** The calls of one replica in their order. */
export class WaitingCalls {
  private readonly calls: Waiting[] = [];
  private characters = 0;

  get isEmpty(): boolean {
    return this.calls.length === 0;
  }

  /** @throws RaftError `overloaded` */
  add(waiting: Waiting): void {
    const { calls } = this;
    if (calls.length >= waitingLimit.calls || this.characters >= waitingLimit.characters) {
      const message = `${calls.length} actions wait already. Nothing was changed. Try again later.`;
      throw new RaftError('overloaded', message, tryAgain);
    }
    calls.push(waiting);
    this.characters += waiting.call.length;
  }

  /**
   * The first calls, as many as can share a command. They stay in the list. A command is tried until the latest deadline of
   * its calls, so their deadlines differ by at most `timeoutMs`.
   */
  batch(timeoutMs: number): Waiting[] {
    const latest = (this.calls[0]?.deadline ?? 0) + timeoutMs;
    let [count, characters] = [0, 0];
    for (const { call, deadline } of this.calls) {
      if (deadline > latest) break;
      characters += call.length;
      if (++count === batchLimit.calls || characters >= batchLimit.characters) break;
    }
    return this.calls.slice(0, count);
  }

  /** Removes the first calls, except those that have to be sent again. */
  remove(count: number, again: readonly Waiting[] = []): void {
    for (const { call } of this.calls.splice(0, count, ...again)) this.characters -= call.length;
    for (const { call } of again) this.characters += call.length;
  }
}
