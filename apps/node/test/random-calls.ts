import { isDeepStrictEqual } from 'node:util';
import type { Client, QuorateError } from '@quorate/client';
import { all } from '@quorate/test-kit/promises';

type Model = Map<string, number>;

/** A call on a client, and its effect and result on a Map. */
interface RandomCall {
  readonly name: string;
  readonly make: (db: Client) => Promise<unknown>;
  readonly expected: (model: Model) => unknown;
  /** A read of a prefix holds up no later write, so only an awaited one has a known result. */
  readonly isAwaited?: boolean;
  /** The client cannot retry such a write if its response is lost. */
  readonly hasNoSession?: boolean;
}

const keys = ['a/1', 'a/2', 'b'];
const prefixes = ['a/', 'a/1', 'b', ''];

const textOf = (value: number | undefined) => (value === undefined ? null : String(value));

function written(model: Model, key: string, value: number): null {
  model.set(key, value);
  return null;
}

function callsOn(key: string, other: string, value: number): Omit<RandomCall, 'name'>[] {
  const read = (model: Model) => textOf(model.get(key));
  return [
    { make: (db) => db.get(key), expected: read },
    { make: (db) => db.get(key, { consistency: 'lease' }), expected: read },
    {
      // Gets that wait may share a request, which must outlive the first of them.
      make: (db) => {
        const control = new AbortController();
        db.get(key, { signal: control.signal }).catch(() => null);
        const values = Promise.all([db.get(key), db.get(key)]);
        control.abort();
        return values;
      },
      expected: (model) => [read(model), read(model)],
    },
    {
      make: (db) => db.update<number>(key, (count = 0) => count + 7),
      expected: (model) => model.set(key, (model.get(key) ?? 0) + 7).get(key),
    },
    {
      make: (db) => db.set(key, String(value)).then(() => null),
      expected: (model) => written(model, key, value),
    },
    {
      // Another client of the same connection names the same key.
      make: async (db) => (await db.withPrefix(key).remove('')).existed,
      expected: (model) => model.delete(key),
    },
    {
      make: (db) => db.increment(key),
      expected: (model) => model.set(key, (model.get(key) ?? 0) + 1).get(key),
    },
    { make: (db) => db.touch(key, { ttlMs: 3_600_000 }), expected: (model) => model.has(key) },
    {
      make: async (db) => (await db.txn({ if: [{ key, exists: true }] })).succeeded,
      expected: (model) => model.has(key),
    },
    {
      make: async (db) => {
        const { results } = await db.txn({
          if: [{ key, exists: true }],
          then: [{ type: 'get', key: other }],
          else: [{ type: 'set', key: other, value: String(value) }],
        });
        return results[0]?.found?.text() ?? null;
      },
      expected: (model) =>
        model.has(key) ? textOf(model.get(other)) : written(model, other, value),
    },
  ];
}

function callsUnder(prefix: string): Omit<RandomCall, 'name'>[] {
  const keysIn = (model: Model) => keys.filter((key) => key.startsWith(prefix) && model.has(key));
  const removal: Omit<RandomCall, 'name'> = {
    make: async (db) => (await db.removePrefix(prefix, { all: prefix === '' })).removed,
    expected: (model) => keysIn(model).filter((key) => model.delete(key)).length,
    hasNoSession: true,
  };
  return [
    removal,
    removal,
    { make: (db) => db.count(prefix), expected: (model) => keysIn(model).length, isAwaited: true },
    {
      make: async (db) => (await all(db.list(prefix))).map(({ key, value }) => `${key}=${value}`),
      expected: (model) => keysIn(model).map((key) => `${key}=${model.get(key)}`),
      isAwaited: true,
    },
  ];
}

/**
 * Makes random calls on three new keys without awaiting their writes, and compares their results
 * with a Map.
 * @param random returns a number from 0 to below 1
 * @param pause may let time pass between two calls
 * @returns the first difference, and the errors of the failed calls that the client may retry
 */
export async function compareRandomCalls(
  db: Client,
  count: number,
  random: () => number,
  pause: () => Promise<unknown> | undefined,
): Promise<{ difference: string | null; errors: QuorateError[] }> {
  const pick = (length: number) => Math.floor(random() * length);
  const [calls, results] = [[] as RandomCall[], [] as Promise<PromiseSettledResult<unknown>[]>[]];
  for (let at = 0; at < count; at++) {
    const [key, other, prefix] = [keys[pick(3)]!, keys[pick(3)]!, prefixes[pick(4)]!];
    const isOnPrefix = random() < 0.1;
    const kinds = isOnPrefix ? callsUnder(prefix) : callsOn(key, other, at * 1000);
    const kind = pick(kinds.length);
    const name = `call ${at}, of kind ${kind} ${isOnPrefix ? `under '${prefix}'` : `on ${key}`}`;
    const call = { name, ...kinds[kind]! };
    calls.push(call);
    results.push(Promise.allSettled([call.make(db)]));
    if (call.isAwaited) await results.at(-1);
    const paused = pause();
    if (paused !== undefined) await paused;
  }
  const endings = (await Promise.all(results)).flat();
  const errors = endings.flatMap((one, at) => {
    const error = 'reason' in one ? (one.reason as QuorateError) : null;
    return error === null || (calls[at]!.hasNoSession && error.outcome === 'unknown') ? [] : error;
  });
  return { difference: firstDifference(calls, endings), errors };
}

function firstDifference(
  calls: readonly RandomCall[],
  endings: readonly PromiseSettledResult<unknown>[],
): string | null {
  const model: Model = new Map();
  for (const [at, ending] of endings.entries()) {
    if (ending.status === 'rejected') {
      // Such a write may be applied at any time, so nothing is known about the later calls.
      if ((ending.reason as QuorateError).outcome === 'unknown') return null;
      continue;
    }
    const expected = calls[at]!.expected(model);
    if (isDeepStrictEqual(ending.value, expected)) continue;
    return `${calls[at]!.name}, gave ${String(ending.value)} instead of ${String(expected)}`;
  }
  return null;
}
