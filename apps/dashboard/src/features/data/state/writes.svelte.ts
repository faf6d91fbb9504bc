import { performKv } from './kv-api.js';
import type { Address } from '../../../api/node-streams.js';
import { type Problem, problemOf, RequestFailure } from '../../../api/failure.js';
import { inverse } from '../logic/inverse.js';
import type { WriteOperation } from '../logic/kv-request.js';
import type { FollowedWrite } from '../logic/life.js';
import { answeredWrite, newWrite } from './new-write.js';

/** Writes that are kept, with the data to undo them. */
const kept = 8;

/** One write from this page and its result. */
export interface Write {
  readonly id: number;
  readonly node: string;
  readonly operation: WriteOperation;
  /** Whether it undoes an earlier write. */
  readonly isUndo: boolean;
  readonly followed: FollowedWrite;
  readonly result:
    | { readonly state: 'requested' }
    | { readonly state: 'done'; readonly index: number; readonly term: number }
    /** Another client had changed the key, so nothing was written. */
    | { readonly state: 'refused' }
    | { readonly state: 'failed'; readonly problem: Problem };
  /** The operation that restores the previous value; null if this write cannot be undone. */
  readonly undo: WriteOperation | null;
}

/** Writes from this page. A write counts as done only after the node has answered. */
export class Writes {
  #all = $state.raw<readonly Write[]>([]);
  #asked = 0;

  /** Newest first. */
  get all(): readonly Write[] {
    return this.#all;
  }

  /** @param before the value that was there; null for none */
  async perform(
    address: Address,
    operation: WriteOperation,
    before: Uint8Array<ArrayBuffer> | null,
    isUndo = false,
  ): Promise<Write['result']> {
    this.#asked += 1;
    const id = this.#asked;
    const followed = newWrite();
    const write: Write = {
      id,
      node: address.id,
      operation,
      isUndo,
      followed,
      undo: null,
      result: { state: 'requested' },
    };
    this.#all = [write, ...this.#all].slice(0, kept);
    const result = await answered(address, operation, followed.trace);
    const settled: Write =
      result.state === 'done'
        ? {
            ...write,
            result,
            undo: inverse(operation, result.index, before),
            followed: answeredWrite(followed, result),
          }
        : { ...write, result };
    this.#all = this.#all.map((one) => (one.id === id ? settled : one));
    return result;
  }

  /** Undoes a write, unless the key has changed since. */
  async undo(write: Write, address: Address): Promise<Write['result'] | null> {
    if (write.undo === null) return null;
    const after = write.operation.verb === 'set' ? bytesOf(write.operation.value) : null;
    const { undo } = write;
    this.#all = this.#all.map((one) => (one.id === write.id ? { ...one, undo: null } : one));
    return this.perform(address, undo, after, true);
  }
}

async function answered(
  address: Address,
  operation: WriteOperation,
  trace: string,
): Promise<Write['result']> {
  try {
    const answer = await performKv(address, operation, trace);
    if (answer.verb === 'get') throw new Error('a write was answered as a read');
    return { state: 'done', index: answer.index, term: answer.term };
  } catch (error) {
    if (error instanceof RequestFailure && error.body.code === 'condition-failed') {
      return { state: 'refused' };
    }
    return { state: 'failed', problem: problemOf(error, 'change') };
  }
}

function bytesOf(value: string | Uint8Array<ArrayBuffer>): Uint8Array<ArrayBuffer> {
  return typeof value === 'string' ? new TextEncoder().encode(value) : value;
}
