import type { KeyOperation } from '../keys/key-call.js';
import type { Group, Turn } from './turn.js';

/** The queue of groups for each key that has a turn, like the lock table of a database. */
export class KeyQueues {
  readonly #last = new Map<string, Group>();

  lastOf(key: string): Group | undefined {
    return this.#last.get(key);
  }

  joinAll(turn: Turn, operation: KeyOperation): void {
    if (operation.type !== 'txn') return this.join(turn, operation.key, operation.type === 'get');
    const parts = [...(operation.then ?? []), ...(operation.else ?? [])];
    // The writes come first, because a key that is both read and written counts as written.
    for (const { type, key } of parts) if (type !== 'get') this.join(turn, key, false);
    for (const { type, key } of parts) if (type === 'get') this.join(turn, key, true);
    for (const test of operation.if ?? []) if ('key' in test) this.join(turn, test.key, true);
  }

  join(turn: Turn, key: string, isShared: boolean): void {
    const last = this.#last.get(key);
    if (last?.newest === turn.number) return;
    let group = last;
    if (group === undefined || !group.isShared || !isShared) {
      const waiting = last ? [] : null;
      group = { key, isShared, size: 0, newest: 0, waiting, gets: null, next: null };
      if (last !== undefined) last.next = group;
      this.#last.set(key, group);
    }
    group.size++;
    group.newest = turn.number;
    turn.groups.push(group);
    if (group.waiting === null) return;
    group.waiting.push(turn);
    turn.waitsFor++;
  }

  /** Takes a turn out of its group. Returns the turns that no longer wait for that group. */
  leave(group: Group): Turn[] | null {
    if (--group.size > 0) return null;
    const { key, next } = group;
    if (next === null) {
      this.#last.delete(key);
      return null;
    }
    const { waiting } = next;
    next.waiting = next.gets = null;
    return waiting;
  }
}
