import { type FoundValue, type Lifetime, maxTxnReadBytes, type TxnResult } from '@quorate/contract';
import { keyCost } from './costs.js';
import type { Check, Operation } from './json-command.js';
import type { CommandOf } from './kv-command.js';
import { type KeyChanged, type Refusal, refusal, type TxnDone } from './kv-result.js';
import type { Limit } from './limits/prefix-limits.js';
import type { KeyOutcome, Store, TimedValue } from './store.js';
import { bytesOf, encodingOf, type StoredBytes, toJson, toStored } from './stored-bytes.js';

/** About the size of one result without its value. */
const RESULT_BYTES = 64;

export function isReadOnly({ success, failure }: CommandOf<'txn'>): boolean {
  return [...success, ...failure].every(({ type }) => type === 'get');
}

/** Runs one branch completely, or refuses it without a change. */
export function transact(store: Store, txn: CommandOf<'txn'>, index: number): TxnDone | Refusal {
  const succeeded = txn.checks.every((check) => holds(store, check));
  const draft = new Draft(store, index);
  const results: TxnResult[] = [];
  for (const operation of succeeded ? txn.success : txn.failure) {
    const result = draft.run(operation);
    if ('refused' in result) return result;
    results.push(result);
  }
  const bytes = draft.readBytes + RESULT_BYTES * results.length;
  return draft.commit() ?? { succeeded, results, bytes };
}

/** Runs a write of one key whose effect depends on the key's present lifetime. */
export function runAlone(store: Store, write: Operation, index: number): KeyChanged | Refusal {
  const existed = store.keys.get(write.key) !== undefined;
  const draft = new Draft(store, index);
  const result = draft.run(write);
  return 'refused' in result ? result : (draft.commit() ?? { existed });
}

function holds({ keys, locks }: Store, check: Check): boolean {
  if (check.type === 'fence') return locks.holds(check);
  const stored = keys.get(check.key);
  switch (check.type) {
    case 'index':
      return stored?.index === check.index;
    case 'exists':
      return (stored !== undefined) === check.exists;
    case 'value':
      return stored !== undefined && bytesOf(stored.value).equals(check.value);
    case 'at-least':
      return stored !== undefined && numberIn(stored.value) >= check.atLeast;
  }
}

/** The store as the operations so far would leave it. Nothing is written before all of them have succeeded. */
class Draft {
  readBytes = 0;
  /** The bytes that the operations add to the used quota. Negative if the operations make room. */
  #addedBytes = 0;
  /** The same for each limited prefix. */
  readonly #addedByLimit = new Map<Limit, number>();
  readonly #values = new Map<string, TimedValue | undefined>();
  /** The number of added keys for each lease. */
  readonly #addedKeys = new Map<number, number>();
  readonly #outcomes = new Map<string, KeyOutcome>();
  readonly #writes: (() => void)[] = [];

  constructor(
    private readonly store: Store,
    private readonly index: number,
  ) {}

  run(operation: Operation): TxnResult | Refusal {
    const { key } = operation;
    const before = this.#values.has(key) ? this.#values.get(key) : this.store.get(key);
    switch (operation.type) {
      case 'get':
        this.readBytes += before?.value.length ?? 0;
        if (this.readBytes > maxTxnReadBytes) return refusal('read-too-large');
        return { type: 'get', found: before === undefined ? null : encodedOnDemand(before) };
      case 'set': {
        const lifetime = operation.keepTtl === true && before !== undefined ? null : operation;
        return this.#set(key, before, toStored(operation.value), lifetime) ?? { type: 'set' };
      }
      case 'touch':
        if (before === undefined) return { type: 'touch', existed: false };
        return this.#touch(key, before, operation) ?? { type: 'touch', existed: true };
      case 'remove':
        this.#countKeys(before?.lease, -1);
        this.#replace(key, before, undefined);
        this.#outcomes.set(key, 'remove');
        this.#writes.push(() => void this.store.remove(key, 'remove'));
        return { type: 'remove', existed: before !== undefined };
      case 'increment': {
        const value = numberIn(before?.value ?? '0') + operation.by;
        if (!Number.isSafeInteger(value)) return refusal('not-a-number', key);
        const lifetime = before === undefined ? operation : null;
        return this.#set(key, before, String(value), lifetime) ?? { type: 'increment', value };
      }
    }
  }

  /** Writes nothing if a limited prefix or the store has no room. The refusal names the longest such prefix. */
  commit(): Refusal | null {
    let refused = this.store.refusalOfGrowth(this.#addedBytes);
    for (const [limit, added] of this.#addedByLimit) {
      const isLonger = limit.prefix.length > (refused?.subject.length ?? 0);
      if (isLonger) refused = this.store.limits.refusalOfGrowth(limit, added) ?? refused;
    }
    if (refused === null) this.store.commit(this.#outcomes, this.#writes);
    return refused;
  }

  /** @param lifetime null keeps that of the key */
  #set(
    key: string,
    before: TimedValue | undefined,
    value: StoredBytes,
    lifetime: Lifetime | null,
  ): Refusal | null {
    const { store, index } = this;
    const refused = lifetime && this.#changeLease(before?.lease, lifetime.lease);
    if (refused !== null) return refused;
    this.#replace(key, before, {
      value,
      index,
      createdIndex: before?.createdIndex ?? index,
      version: (before?.version ?? 0) + 1,
      ...this.#timeLeft(lifetime ?? before ?? {}),
    });
    this.#outcomes.set(key, lifetime ?? this.#outcomes.get(key) ?? {});
    this.#writes.push(() => void store.set(key, value, lifetime, index));
    return null;
  }

  #touch(key: string, before: TimedValue, lifetime: Lifetime): Refusal | null {
    const refused = this.#changeLease(before.lease, lifetime.lease);
    if (refused !== null) return refused;
    this.#replace(key, before, { ...before, ...this.#timeLeft(lifetime) });
    this.#writes.push(() => this.store.touch(key, lifetime));
    return null;
  }

  #changeLease(from: number | undefined, to: number | undefined): Refusal | null {
    this.#countKeys(from, -1);
    return to === undefined ? null : this.store.leases.refusalOfKeys(to, this.#countKeys(to, 1));
  }

  #timeLeft({ ttlMs, lease }: Lifetime): Lifetime {
    return { ttlMs: lease === undefined ? ttlMs : this.store.leases.remainingMs(lease), lease };
  }

  #replace(key: string, before: TimedValue | undefined, after: TimedValue | undefined): void {
    this.#values.set(key, after);
    const added = keyCost(key, after) - keyCost(key, before);
    this.#addedBytes += added;
    for (const limit of this.store.limits.covering(key)) {
      this.#addedByLimit.set(limit, (this.#addedByLimit.get(limit) ?? 0) + added);
    }
  }

  /** Returns how many more keys the lease has than before the transaction. */
  #countKeys(lease: number | undefined, difference: number): number {
    if (lease === undefined) return 0;
    const added = (this.#addedKeys.get(lease) ?? 0) + difference;
    this.#addedKeys.set(lease, added);
    return added;
  }
}

/** NaN unless the value is a decimal number that is exact in JSON. It may have spaces or a line break around it. */
function numberIn(value: StoredBytes): number {
  const number = typeof value === 'string' && /^\s*[+-]?\d+\s*$/.test(value) ? Number(value) : NaN;
  return Number.isSafeInteger(number) ? number : NaN;
}

/** Every node applies the transaction, but only one sends the value. So it is not copied before it is used. */
function encodedOnDemand(stored: TimedValue): FoundValue {
  const { value, index, createdIndex, version, ttlMs, lease } = stored;
  return {
    index,
    createdIndex,
    version,
    get value() {
      return toJson(value).value;
    },
    get encoding() {
      return encodingOf(value);
    },
    ...(ttlMs !== undefined && { ttlMs }),
    ...(lease !== undefined && { lease }),
  };
}
