import type { Problem } from '../../../api/failure.js';
import type { Address } from '../../../api/node-stream.js';
import {
  renamedKeyOf,
  type Replaced,
  type Shown,
  type WriteOperation,
} from '../logic/kv-request.js';
import { type Expected, Undo } from './undo.svelte.js';
import { Write } from './write.svelte.js';

/** Acknowledged writes that are kept, with the data to undo them. */
const kept = 8;
/** Values that a later write may replace without a question. */
const remembered = 50;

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
   * Changes a key only if it is still as in `before`. Repeating a write that is in doubt retries it, so that it does not conflict with itself.
   * @returns why it failed; null if it is done
   */
  perform(address: Address, operation: WriteOperation, before: Replaced): Promise<Problem | null> {
    const [last] = this.#all;
    const isRepeated =
      last?.isInDoubt && identityOf(last.operation, last.before) === identityOf(operation, before);
    const write = isRepeated ? last : this.#add(new Write(address, operation, before));
    return this.#send(write, address);
  }

  /** Lists a write that has created a key in a transaction of its own, so that it can be undone. */
  addCreated(address: Address, operation: WriteOperation, index: number, sentAt: number): void {
    const write = this.#add(new Write(address, operation, null));
    write.settle(index, sentAt);
    this.#ended(write);
  }

  /** Finds out what happened to a write that is in doubt, and applies it if no attempt has. */
  async retry(write: Write, address: Address): Promise<void> {
    write.problem = null;
    await this.inOrder(address, write.operation.key, () => this.#send(write, address));
  }

  /** The write that can be undone next, now that this undo has ended without a question. */
  nextToUndo(undo: Write): Write | undefined {
    if (!(undo instanceof Undo) || undo.conflict !== null) return undefined;
    if (undo.undone) return undo.problem && undo.undone.isUndoable ? undo.undone : undefined;
    if (!undo.isUndo) return undefined;
    return this.#doneTo(undo.operation.key).find((one) => !one.isUndo && one.isUndoable);
  }

  /**
   * Restores what a write has replaced, unless that has expired.
   * @param expected by default, what the write has left. After a conflict, what the user was shown
   */
  async undo(write: Write, address: Address, expected: Expected = write.left): Promise<void> {
    if (!write.isUndoable) return;
    write.isUndoable = false;
    await this.inOrder(address, write.operation.key, async () => {
      const inverse = write.inverse();
      if (inverse === null) return;
      this.cancelUndo(write);
      await this.#send(this.#add(new Undo(address, inverse, write, expected)), address);
    });
  }

  /** Removes the failed undo of a write from the list. The write can still be undone. */
  cancelUndo(write: Write): void {
    this.#all = this.#all.filter((one) => !(one instanceof Undo && one.undone === write));
  }

  #add(write: Write): Write {
    this.#all = [write, ...this.#all];
    return write;
  }

  async #send(write: Write, address: Address): Promise<Problem | null> {
    const undone = write instanceof Undo ? write.undone : null;
    await write.send(address);
    if (write instanceof Undo && undone) this.#settleUndo(write, undone);
    this.#ended(write);
    return write.problem;
  }

  #ended(write: Write): void {
    this.#evict();
    const { address, operation, problem, result } = write;
    if (problem !== null) return;
    const renamed = renamedKeyOf(operation);
    if (renamed !== undefined) this.show(renamed, null);
    this.show(operation.key, result);
    const queue = this.#queues.get(queueId(address, operation.key));
    if (queue) queue.base = result;
    // A retry may report a write that later ones have replaced.
    this.onDone?.(this.#doneTo(operation.key)[0] ?? write);
  }

  /** Only an acknowledged write evicts another, which may hold the only copy of a value. */
  #evict(): void {
    const done = this.#all.filter(({ index }) => index !== null).slice(0, kept);
    this.#all = this.#all.filter((write, at) =>
      write.index === null ? write.problem === null || at < kept : done.includes(write),
    );
  }

  #settleUndo({ operation, problem, isInDoubt, conflict }: Undo, undone: Write): void {
    const hasNothingToRemove = conflict?.theirs === null && operation.verb === 'remove';
    if (problem === null) this.#all = this.#all.filter((one) => one !== undone);
    else {
      undone.isUndoable = !isInDoubt && !hasNothingToRemove && problem.code !== 'lease-not-found';
    }
  }

  #doneTo(key: string): Write[] {
    return this.#all.filter(({ operation, index }) => operation.key === key && index !== null);
  }
}

const versionOf = (value: Replaced) => (value === null || value === 'any' ? value : value.index);

const identityOf = (operation: WriteOperation, before: Replaced) =>
  JSON.stringify([operation, versionOf(before)]);

const queueId = ({ id }: Address, key: string) => JSON.stringify([id, key]);
