import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import { pageTime } from '../../../state/page-clock.js';
import {
  curlOf,
  type Replaced,
  requestOf,
  type Shown,
  type WriteOperation,
} from '../logic/kv-request.js';
import type { FollowedWrite } from '../logic/write-progress.js';
import { writeKey } from './kv-api.js';

/** Writes that are kept, with the data to undo them. */
const kept = 8;
/** Values that a later write may replace without a question. */
const remembered = 50;

/** One write from this page. */
export interface Write extends FollowedWrite {
  readonly operation: WriteOperation;
  readonly curl: string;
  /** Whether it undoes an earlier write. */
  readonly isUndo: boolean;
  readonly problem: Problem | null;
  readonly before: Replaced;
  readonly canUndo: boolean;
}

/** Writes from this page. A write counts as done only after the node has answered. */
export class Writes {
  #all = $state.raw<readonly Write[]>([]);

  /** The latest values that the Cluster page has read, and that this page has written. */
  #shown: readonly { readonly key: string; readonly value: Shown | null }[] = [];

  /** Newest first. */
  get all(): readonly Write[] {
    return this.#all;
  }

  /** null if the user was shown no value of this key. */
  shown(key: string): Shown | null {
    return this.#shown.find((one) => one.key === key)?.value ?? null;
  }

  show(key: string, value: Shown | null): void {
    this.#shown = [{ key, value }, ...this.#shown].slice(0, remembered);
  }

  /**
   * Changes a key only if it is still as in `before`.
   * @returns why it failed; null if it is done
   */
  async perform(
    address: Address,
    operation: WriteOperation,
    before: Replaced,
    isUndo = false,
  ): Promise<Problem | null> {
    // `randomUUID` exists only on pages from localhost or over TLS.
    const trace = `page-${crypto.getRandomValues(new Uint32Array(3)).join('-')}`;
    const curl = curlOf(requestOf(address.url, operation));
    const pending = { sentAt: pageTime(), answered: null, problem: null, canUndo: false };
    const write = { trace, operation, before, curl, isUndo, ...pending };
    this.#all = [write, ...this.#all].slice(0, kept);
    try {
      const written = await writeKey(address, operation, before, trace);
      const answered = { ...written, at: pageTime() };
      this.#update(trace, { answered, canUndo: before !== 'any' });
      this.show(operation.key, resultOf({ ...write, answered }));
      return null;
    } catch (error) {
      const problem = problemOf(error, 'change');
      this.#update(trace, { problem });
      return problem;
    }
  }

  /** Undoes a write, unless the key has changed since. After any other failure, it can be tried again. */
  async undo(write: Write, address: Address): Promise<void> {
    const { trace, operation, before } = write;
    if (before === 'any') return;
    const { key } = operation;
    const keepTtl = operation.verb === 'set' && operation.keepTtl;
    const inverse: WriteOperation = before
      ? { ...before, verb: 'set', key, keepTtl }
      : { verb: 'remove', key };
    this.#update(trace, { canUndo: false });
    const problem = await this.perform(address, inverse, resultOf(write), true);
    if (problem !== null && !isConflict(problem)) this.#update(trace, { canUndo: true });
  }

  #update(trace: string, changes: Partial<Write>): void {
    this.#all = this.#all.map((one) => (one.trace === trace ? { ...one, ...changes } : one));
  }
}

/** Whether nothing was written because another client had changed the key. */
export const isConflict = (problem: Problem | null) => problem?.code === 'condition-failed';

/** What a write that is done has left in its key. */
const resultOf = ({ operation, answered }: Write): Shown | null =>
  operation.verb === 'set' && answered ? { ...operation, index: answered.index } : null;
