import type { Client, Entry, HistoryItem, WriteOptions } from '@quorate/client';
import { QuorateError } from '@quorate/client';
import { bytesOf, findChanges, type KvCommand, type Operation, toJson } from '@quorate/kv';
import type { PastChange, StoredValue, TimedValue } from '@quorate/kv';
import { TimedStore } from '@quorate/kv/test/timed-store';
import { runs, seededRandom } from '@quorate/test-kit/properties';
import { expect, it, vi } from 'vitest';
import { applyUndo } from './apply.js';
import { planUndo } from './plan.js';

// The model is a Map of each key's versions. It sees the keys after each entry, and never the
// history.

const keys = ['a/1', 'a/2', 'a/3', 'a/4', 'a/é', 'a/\u{1f600}', 'b/1', 'b/2'];
const random = seededRandom();
const below = (count: number) => Math.floor(random() * count);
const oneOf = <T>(choices: readonly T[]) => choices[below(choices.length)]!;
const hex = (stored?: StoredValue | null) => stored && bytesOf(stored.value).toString('hex');

interface Version {
  readonly index: number;
  readonly type: HistoryItem['type'];
  readonly before: TimedValue | undefined;
}

class Run {
  store = new TimedStore();
  readonly versions = new Map(keys.map((key) => [key, [] as Version[]]));
  /** The keys whose TTL or lease is not from their last change. */
  readonly touched = new Set<string>();
  readonly #leases: number[] = [];
  #snapshot = new TimedStore();
  #log: ((store: TimedStore) => unknown)[] = [];
  /** Each TTL is longer than the earlier ones, so a key shows which write has given it. */
  #ttlMs = 1000;

  constructor(private readonly maxBytes: number) {
    this.store.machine.history.maxBytes = maxBytes;
  }

  get(key: string) {
    return this.store.machine.store.get(key);
  }

  entry<T>(apply: (store: TimedStore) => T, operations: readonly Operation[] = [], end = 'remove') {
    const before = keys.map((key) => this.get(key));
    const result = apply(this.store);
    this.#log.push(apply);
    const { index } = this.store;
    for (const [at, key] of keys.entries()) {
      const [old, now] = [before[at], this.get(key)];
      const isChanged = old?.index !== now?.index;
      const type = (now ? (old ? 'overwrite' : 'create') : end) as Version['type'];
      if (isChanged) this.versions.get(key)!.push({ index, type, before: old });
      const own = operations.filter((operation) => operation.key === key);
      this.#followLifetime(key, old, isChanged, own);
    }
    return result;
  }

  step(): void {
    const [choice, prefix] = [below(100), oneOf(['a/', 'b/'])];
    if (choice < 55) this.#write();
    else if (choice < 75) this.#transact();
    else if (choice < 78) this.#command({ type: 'remove-prefix', prefix, limit: 4 });
    else if (choice < 83) this.#leases.push(this.entry((store) => store.lease(3000)));
    else if (choice < 86) this.#command({ type: 'revoke-lease', lease: this.#lease() });
    else if (choice < 95) this.entry((store) => store.tick(600), [], 'expire');
    else if (choice < 97) [this.#snapshot, this.#log] = [this.store.restored(), []];
    else if (choice < 99) this.#restart();
    else this.#install();
  }

  get completeFrom(): number {
    return this.store.machine.history.completeFrom(this.#snapshot.index);
  }

  /** Reads in small pages, which also end when they have searched a few changes. */
  history(selected: { key: string } | { prefix: string }, from: number): PastChange[] {
    const changes = [];
    let after = null;
    do {
      const range = { selected, from, after, limit: 1 + below(5) };
      const { items, next } = findChanges(this.store.machine.history, range, 1 + below(600));
      changes.push(...items);
      after = next;
    } while (after !== null);
    return changes;
  }

  get client() {
    const write = (operation: Operation, { ifIndex = null }: WriteOptions) => {
      const command = { ...operation, condition: { index: ifIndex } } as KvCommand;
      if (!('found' in this.#command(command, [operation]))) return Promise.resolve({});
      return Promise.reject(new QuorateError('condition-failed', 'The condition failed.'));
    };
    return {
      getEntry: (key: string) => Promise.resolve(entryOf(key, this.get(key))),
      set: (key: string, value: Uint8Array, options: WriteOptions) =>
        write({ type: 'set', key, value }, options),
      remove: (key: string, options: WriteOptions) => write({ type: 'remove', key }, options),
    } as unknown as Client;
  }

  #followLifetime(key: string, old: TimedValue | undefined, isChanged: boolean, own: Operation[]) {
    const now = this.get(key);
    const isNew = now?.lease !== old?.lease || (now?.ttlMs ?? 0) > (old?.ttlMs ?? 0);
    const isGiven = own.some(
      (one) =>
        one.type === 'set' &&
        one.lease === now?.lease &&
        (one.lease ?? one.ttlMs) === (now?.lease ?? now?.ttlMs) &&
        !(one.keepTtl && old),
    );
    if (now?.ttlMs === undefined || (isChanged && isGiven)) this.touched.delete(key);
    else if (isChanged || isNew) this.touched.add(key);
  }

  #command(command: KvCommand, operations?: readonly Operation[]) {
    return this.entry((store) => store.apply(command), operations);
  }

  #lease(): number {
    return this.#leases.at(-1 - below(2)) ?? 1;
  }

  #operation(key: string, keepTtl?: true): Operation {
    const lifetime = below(2) ? { ttlMs: ++this.#ttlMs } : { lease: this.#lease() };
    const length = oneOf([0, 1, 1, 1, 30, 30, 600, 5000]);
    const value = Buffer.alloc(length, oneOf([48, 49, 255]));
    const choice = below(12);
    if (choice < 2) return { type: 'remove', key };
    // A touch shows only while the key has more time left than its last change gave it.
    if (choice < 3) return { type: 'touch', key, ttlMs: 1e6 + 1000 * ++this.#ttlMs };
    return { type: 'set', key, value, keepTtl, ...(choice < 5 && lifetime) };
  }

  #write(): void {
    const operation = this.#operation(oneOf(keys), oneOf([undefined, undefined, true]));
    const condition = below(8) === 0 ? { index: null } : undefined;
    this.#command({ ...operation, condition } as KvCommand, [operation]);
  }

  #transact(): void {
    const few = [oneOf(keys), oneOf(keys), oneOf(keys)];
    const success = Array.from({ length: 1 + below(6) }, () => this.#operation(oneOf(few)));
    const checks =
      below(5) === 0 ? [{ type: 'exists', key: oneOf(keys), exists: true } as const] : [];
    this.#command({ type: 'txn', checks, success, failure: [] }, success);
  }

  #restart(): void {
    this.store = this.#snapshot.index === 0 ? new TimedStore() : this.#snapshot.restored();
    this.store.machine.history.maxBytes = this.maxBytes;
    for (const apply of this.#log) apply(this.store);
  }

  #install(): void {
    this.store.restore(this.store.restored());
    [this.#snapshot, this.#log] = [this.store.restored(), []];
    expect(this.completeFrom).toBe(this.store.index + 1);
  }
}

function entryOf(key: string, stored: TimedValue | null | undefined): Entry | null {
  if (!stored) return null;
  const bytes = () => bytesOf(stored.value);
  return { ...stored, key, ...toJson(stored.value), bytes } as unknown as Entry;
}

const keptOf = ({ before }: Version) => (before && before.ttlMs === undefined ? before : null);

function checkHistory(run: Run): void {
  const from = run.completeFrom;
  const all = run.history({ prefix: '' }, from);
  expect(all.map(({ index }) => index)).toEqual(
    all.map(({ index }) => index).sort((a, b) => b - a),
  );
  const linesOf = (changes: PastChange[]) =>
    changes.map(({ index, type, former }) => [index, type, hex(former)]);
  for (const [key, versions] of run.versions) {
    const expected = versions
      .filter(({ index }) => index >= from)
      .map((version) => [version.index, version.type, hex(keptOf(version))])
      .reverse();
    expect(linesOf(all.filter((change) => change.key === key))).toEqual(expected);
    expect(linesOf(run.history({ key }, from))).toEqual(expected);
  }
}

/** Returns what has happened to each key. */
async function checkUndo(run: Run): Promise<string[]> {
  const from = Math.max(run.completeFrom, run.store.index - below(25));
  const to = run.store.index - below(4);
  const stateOf = (stored?: TimedValue | null) =>
    stored ? [hex(stored), stored.ttlMs !== undefined] : null;
  const expected = keys.map((key) => {
    const versions = run.versions.get(key)!;
    const first = versions.find(({ index }) => index >= from && index <= to);
    const state = stateOf(run.get(key));
    if (first === undefined || !key.startsWith('a/')) return { fate: 'outside', state };
    if (first.before && !keptOf(first)) return { fate: 'not-kept', state };
    const former = stateOf(first.before);
    if (JSON.stringify(former) === JSON.stringify(state)) return { fate: 'unchanged', state };
    if (versions.at(-1)!.index > to) return { fate: 'changed-later', state };
    return run.touched.has(key) ? { fate: 'touched', state } : { fate: 'done', state: former };
  });
  const changes = run
    .history({ prefix: 'a/' }, from)
    .map((change) => ({ ...change, former: entryOf(change.key, change.former) }));
  const plan = await planUndo(run.client, changes, to);
  const applied = await applyUndo(run.client, plan.steps, new AbortController().signal, vi.fn());
  const fates = new Map<string, string>([
    ...plan.skipped.map(({ key, reason }) => [key, reason] as const),
    ...applied.done.map(({ key }) => [key, 'done'] as const),
  ]);
  const isNamed = (fate: string) => fate !== 'outside' && fate !== 'unchanged';
  expect(keys.map((key) => [key, fates.get(key), stateOf(run.get(key))])).toEqual(
    expected.map(({ fate, state }, at) => [keys[at], isNamed(fate) ? fate : undefined, state]),
  );
  expect(plan.unchanged).toBe(expected.filter(({ fate }) => fate === 'unchanged').length);
  return expected.map(({ fate }) => fate);
}

it('histories and undos agree with a Map of versions, through overflow, restarts and snapshots', async () => {
  const seen = new Set<string>();
  for (let round = 0; round < runs(100); round++) {
    const run = new Run(oneOf([4000, 20_000, 1_000_000]));
    for (let step = 1; step <= 300; step++) {
      const [before, indexBefore] = [run.completeFrom, run.store.index];
      run.step();
      if (run.completeFrom > before && run.store.index > indexBefore) seen.add('overflow');
      if (step % 10 === 0) checkHistory(run);
      if (step % 20 === 0) for (const fate of await checkUndo(run)) seen.add(fate);
    }
    for (const { type } of [...run.versions.values()].flat()) seen.add(type);
  }
  const fates = ['outside', 'not-kept', 'unchanged', 'changed-later', 'touched', 'done'];
  expect(seen).toEqual(new Set([...fates, 'overflow', 'create', 'overwrite', 'remove', 'expire']));
});
