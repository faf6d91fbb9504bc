import { type Problem, problemOf } from '../../../api/failure.js';
import type { Address } from '../../../api/node-streams.js';
import { pageTime } from '../../../state/page-clock.js';
import { type Content, curlOf, requestOf, type WriteOperation } from '../logic/kv-request.js';
import type { FollowedWrite } from '../logic/write-progress.js';
import { writeKey } from './kv-api.js';

/** Writes that are kept, with the data to undo them. */
const kept = 8;

/** One write from this page. */
export interface Write extends FollowedWrite {
  readonly operation: WriteOperation;
  readonly curl: string;
  /** Whether it undoes an earlier write. */
  readonly isUndo: boolean;
  readonly problem: Problem | null;
  /** The operation that restores the previous value and its expiry; null if this write cannot be undone. */
  readonly undo: WriteOperation | null;
}

/** Writes from this page. A write counts as done only after the node has answered. */
export class Writes {
  #all = $state.raw<readonly Write[]>([]);

  /** Newest first. */
  get all(): readonly Write[] {
    return this.#all;
  }

  /**
   * @param before what the key had; null if it did not exist
   * @returns why it failed; null if it is done
   */
  async perform(
    address: Address,
    operation: WriteOperation,
    before: Content | null,
    isUndo = false,
  ): Promise<Problem | null> {
    // `randomUUID` exists only on pages from localhost or over TLS.
    const trace = `page-${crypto.getRandomValues(new Uint32Array(3)).join('-')}`;
    const curl = curlOf(requestOf(address.url, { ...operation, condition: undefined }));
    const pending = { sentAt: pageTime(), answered: null, problem: null, undo: null };
    this.#all = [{ trace, operation, curl, isUndo, ...pending }, ...this.#all].slice(0, kept);
    try {
      const answered = { ...(await writeKey(address, operation, trace)), at: pageTime() };
      this.#update(trace, { answered, undo: inverse(operation, answered.index, before) });
      return null;
    } catch (error) {
      const problem = problemOf(error, 'change');
      this.#update(trace, { problem });
      return problem;
    }
  }

  /** Undoes a write, unless the key has changed since. After any other failure, it can be tried again. */
  async undo({ trace, operation, undo }: Write, address: Address): Promise<void> {
    if (undo === null) return;
    this.#update(trace, { undo: null });
    const after = operation.verb === 'set' ? operation : null;
    const problem = await this.perform(address, undo, after, true);
    if (problem !== null && !isConflict(problem)) this.#update(trace, { undo });
  }

  #update(trace: string, changes: Partial<Write>): void {
    this.#all = this.#all.map((one) => (one.trace === trace ? { ...one, ...changes } : one));
  }
}

/** Whether nothing was written because another client had changed the key. */
export const isConflict = (problem: Problem | null) => problem?.code === 'condition-failed';

/** The operation that undoes the write at `index`; null if that changed nothing. */
function inverse(
  { verb, key }: WriteOperation,
  index: number,
  before: Content | null,
): WriteOperation | null {
  // The condition: the key is still as this write left it.
  const condition = { index: verb === 'remove' ? null : index };
  if (before !== null) return { ...before, verb: 'set', key, condition };
  return verb === 'remove' ? null : { verb: 'remove', key, condition };
}
