import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import {
  curlOf,
  type Replaced,
  requestOf,
  type Shown,
  type WriteOperation,
} from '../logic/kv-request.js';
import { writeKey } from './kv-api.js';

/** Writes that are kept, with the data to undo them. */
const kept = 8;
/** Values that a later write may replace without a question. */
const remembered = 50;

/** One write from this page. */
export class Write {
  /** The entry that has made the change; null until the node has answered. */
  index = $state<number | null>(null);
  problem = $state.raw<Problem | null>(null);
  canUndo = $state(false);

  /** @param isUndo whether it undoes an earlier write */
  constructor(
    readonly operation: WriteOperation,
    readonly before: Replaced,
    readonly curl: string,
    readonly isUndo: boolean,
  ) {}

  /** What it has left in its key, once it is done. */
  get result(): Shown | null {
    const { operation, index } = this;
    return operation.verb === 'set' && index !== null ? { ...operation, index } : null;
  }
}

/** Writes from this page. A write counts as done only after the node has answered. */
export class Writes {
  onDone: ((write: Write) => void) | null = null;
  #all = $state.raw<readonly Write[]>([]);

  /** The latest values that the Cluster page has read, and that this page has written. */
  #shown: readonly { readonly key: string; readonly value: Shown | null }[] = [];

  /** For each key and node with pending changes: the last of them, and the value that the next one replaces. */
  readonly #queues = new Map<string, { last: Promise<unknown>; base: Shown | null }>();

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
   * Runs a change after the pending ones of its key at the same node. Another node may be isolated, so it delays nothing.
   * @param change never rejects. It gets what those changes have left, and no value that was only read while it waited
   */
  inOrder<T>(at: Address, key: string, change: (base: Shown | null) => Promise<T>): Promise<T> {
    const id = queueId(at, key);
    const queue = this.#queues.get(id) ?? { last: Promise.resolve(), base: this.shown(key) };
    this.#queues.set(id, queue);
    const done = queue.last.then(() => change(queue.base));
    queue.last = done;
    return done.finally(() => queue.last === done && this.#queues.delete(id));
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
    const write = new Write(operation, before, curlOf(requestOf(address.url, operation)), isUndo);
    this.#all = [write, ...this.#all].slice(0, kept);
    try {
      write.index = (await writeKey(address, operation, before)).index;
      write.canUndo = before !== 'any';
      this.show(operation.key, write.result);
      const queue = this.#queues.get(queueId(address, operation.key));
      if (queue) queue.base = write.result;
      this.onDone?.(write);
    } catch (error) {
      write.problem = problemOf(error, 'change');
    }
    return write.problem;
  }

  /** Undoes a write, unless the key has changed since. After any other failure, it can be tried again. */
  async undo(write: Write, address: Address): Promise<void> {
    const { operation, before } = write;
    if (before === 'any') return;
    const { key } = operation;
    const keepTtl = operation.verb === 'set' && operation.keepTtl;
    const inverse: WriteOperation = before
      ? { ...before, verb: 'set', key, keepTtl }
      : { verb: 'remove', key };
    write.canUndo = false;
    const send = () => this.perform(address, inverse, write.result, true);
    const problem = await this.inOrder(address, key, send);
    write.canUndo = problem !== null && !isConflict(problem);
  }
}

const queueId = ({ id }: Address, key: string) => JSON.stringify([id, key]);

/** Whether nothing was written because another client had changed the key. */
export const isConflict = (problem: Problem | null) => problem?.code === 'condition-failed';
