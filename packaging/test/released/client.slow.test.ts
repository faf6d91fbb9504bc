import { fc, runs } from '@quorate/test-kit/properties';
import { expect, it, onTestFinished } from 'vitest';
import type { Client } from '../../../libs/client/dist/index.js';
import { ignoreWarnings, packageIn, presentFolder, releases } from './packages.js';

const ttlMs = 600_000;

interface Given {
  readonly key: string;
  readonly value: unknown;
  readonly options: object;
}

async function itemsOf(items: AsyncIterable<unknown>, limit = Infinity): Promise<unknown[]> {
  const all = [];
  for await (const item of items) if (all.push(item) === limit) break;
  return all;
}

const calls: Record<string, (db: Client, given: Given) => Promise<unknown>> = {
  get: (db, { key, options }) => db.get(key, options),
  getJson: (db, { key, options }) => db.getJson(key, options),
  getBytes: (db, { key, options }) => db.getBytes(key, options),
  getEntry: (db, { key, options }) => db.getEntry(key, options),
  list: (db, { key, options }) => itemsOf(db.list(key, options)),
  count: (db, { key, options }) => db.count(key, options),
  set: (db, { key, value, options }) => db.set(key, value as string, options),
  setJson: (db, { key, value, options }) => db.setJson(key, value, options),
  update: (db, { key, value, options }) => db.update(key, (old) => ({ old, value }), options),
  touch: (db, { key, options }) => db.touch(key, { ttlMs, ...options }),
  increment: (db, { key, options }) => db.increment(key, options),
  once: (db, { key, options }) => db.once(key, options),
  remove: (db, { key, options }) => db.remove(key, options),
  removePrefix: (db, { key, options }) => db.removePrefix(key, options),
  txn: (db, { key, options }) =>
    db.txn(
      {
        if: [{ key, exists: true }],
        then: [{ type: 'get', key }],
        else: [{ type: 'increment', key }],
      },
      options,
    ),
  lock: (db, { key, value, options }) => db.lock(key, () => value, { ttlMs, ...options }),
  campaign: (db, { key, value, options }) => db.campaign(key, () => value, { ttlMs, ...options }),
  holder: (db, { key, options }) => db.holder(key, options),
  unlock: (db, { key, options }) => db.unlock(key, options),
  watch: (db, { key, options }) => itemsOf(db.watch({ prefix: key }, options), 1),
  async lease(db, { key, options }) {
    const lease = await db.lease({ ttlMs, ...options });
    await db.set(key, 'leased', { lease });
    return lease.revoke();
  },
};

const part = fc.oneof(
  fc.constantFrom('', '5', 'é', Uint8Array.of(255)),
  fc.jsonValue({ maxDepth: 1 }),
  fc.constantFrom(undefined, NaN, new Date(0), new Error('no'), new Map(), new Set([1]), /a/),
);
const option = fc.constantFrom<object>(
  ...[{ ttlMs }, { keepTtl: true }, { ifAbsent: true }, { ifIndex: null }, { ifIndex: undefined }],
  ...[{ by: -2 }, { limit: 1 }, { keysOnly: true }, { consistency: 'local' }, { value: 'me' }],
  ...[
    { timeoutMs: '100000' },
    { signal: null },
    { requestId: 1 },
    { version: 2 },
    { ifabsent: true },
    { ttl: 60 },
    { reset: false },
  ],
);
const anyCall = fc.record({
  name: fc.constantFrom(...Object.keys(calls)),
  key: fc.constantFrom('a', 'a/b', 'é ?', '__proto__'),
  value: fc.oneof(part, fc.record({ ok: fc.boolean(), part }), fc.array(part, { maxLength: 2 })),
  options: fc.array(option, { maxLength: 2 }).map((all) => Object.assign({}, ...all) as object),
});

/** Positions in the log, and the time that is left, differ between two clusters. */
function comparable(result: unknown): unknown {
  const differs = /index$|^(term|cursor|ttlMs)$/i;
  return JSON.parse(
    JSON.stringify(result, (name, value: unknown) =>
      value === undefined || differs.test(name) ? typeof value : value,
    ),
  );
}

async function start(folder: string): Promise<Client> {
  const app = await packageIn(folder).embed({ inMemory: true, timeoutMs: 100_000 });
  onTestFinished(() => app.close());
  return app.db;
}

it.each(releases)(
  'a call of the client that works in $version gives the same result and keys',
  async ({ folder }) => {
    ignoreWarnings();
    const [earlier, present] = [await start(folder), await start(presentFolder)];
    const compared = new Set<string>();
    const property = fc.asyncProperty(fc.array(anyCall, { minLength: 1 }), async (all) => {
      for (const db of [earlier, present]) await db.removePrefix('', { all: true });
      for (const call of all) {
        const run = async (db: Client) =>
          comparable([await calls[call.name]!(db, call), await itemsOf(db.list())]) as object;
        // A call that is refused changes nothing, so the two stores stay equal.
        const expected = await run(earlier).catch(() => null);
        if (expected === null) continue;
        // A result may get further fields.
        expect(await run(present)).toMatchObject(expected);
        compared.add(call.name);
      }
    });
    await fc.assert(property, { numRuns: runs(1000) });
    expect(compared).toEqual(new Set(Object.keys(calls)));
  },
);
