import { compareInFolder, folderOf } from '@quorate/contract';
import type { KvStateMachine } from '@quorate/kv';
import { appliedTo, storeWith, text } from '@quorate/kv/test/machine';
import { TimedStore } from '@quorate/kv/test/timed-store';
import { fc, test } from '@quorate/test-kit/properties';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { overloaded } from '../budget/budget.js';
import { ownContext } from '../requests/request-context.js';
import { UsageService } from './usage-service.js';

const options = { forward: true, consistency: 'local' } as const;
const serviceOf = (machine: KvStateMachine) =>
  new UsageService({ read: (_context, _options, query) => Promise.resolve(query()) }, machine);
const manyKeys = Array.from({ length: 2000 }, (_, i) => `k/${i}`);

beforeEach(() => {
  // Each call reports that the time slice is over.
  let now = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 5));
});
afterEach(() => void vi.restoreAllMocks());

const anyKeys = fc.uniqueArray(fc.stringMatching(/^[abü/:]{1,4}$/), { size: 'medium' });
const anyPrefix = fc.constantFrom('', 'a', 'a/', ':');

test.prop([anyKeys, anyPrefix, fc.integer({ min: 1, max: 5 })])(
  'the pages of a folder have its folders first, and each key once',
  async (keys, prefix, limit) => {
    const service = serviceOf(storeWith(keys));
    const inside = keys.filter((key) => key.startsWith(prefix));
    const names = [...new Set(inside.map((key) => folderOf(key, prefix) ?? key))];
    const listed: string[] = [];
    let count = 0;
    for (let after: string | null | undefined; after !== null;) {
      const page = await service.folder(ownContext, {
        ...options,
        prefix,
        limit,
        ...(after && { after }),
      });
      expect(page.items.length).toBeLessThanOrEqual(limit);
      for (const item of page.items) {
        listed.push(item.kind === 'key' ? item.key : item.prefix);
        count += item.kind === 'key' ? 1 : item.keys;
      }
      after = page.next;
    }
    expect(listed).toEqual(names.sort((a, b) => compareInFolder(a, b, prefix)));
    expect(count).toBe(inside.length);
  },
);

it('an empty cursor selects the first page, with its folders', async () => {
  const service = serviceOf(storeWith(['a/1', 'b']));
  const { items } = await service.folder(ownContext, { ...options, after: '' });
  expect(items).toMatchObject([{ prefix: 'a/' }, { key: 'b' }]);
});

it('the largest folders and keys come first, and `:` separates like `/`', async () => {
  const store = new TimedStore();
  const sizes = { 'a/1': 1, 'b:1': 100, 'b:c/2': 300, 'c/1': 200, plain: 250 };
  for (const [key, size] of Object.entries(sizes)) store.set(key, {}, 'x'.repeat(size));
  const service = serviceOf(store.machine);
  expect(await service.usage(ownContext, { ...options, limit: 2 })).toMatchObject({
    keys: 5,
    largestFolders: [
      { prefix: 'b:', keys: 2, usedBytes: 504 },
      { prefix: 'c/', keys: 1, usedBytes: 251 },
    ],
    largestKeys: [{ key: 'b:c/2', usedBytes: 353 }, { key: 'plain' }],
  });
  expect(await service.usage(ownContext, { ...options, prefix: 'b:' })).toMatchObject({
    usedBytes: 504,
    largestFolders: [{ prefix: 'b:c/' }],
  });
});

it('keys with their TTLs, leases, locks, states and results add up to the used quota', async () => {
  const store = new TimedStore();
  const lease = store.lease();
  store.set('größe', { ttlMs: 1000 });
  store.set('bound/a', { lease });
  store.acquire(lease);
  store.machine.statesCounted(70);
  store.machine.keptResultsCounted(30);
  const { usedBytes, quota } = await serviceOf(store.machine).usage(ownContext, options);
  expect(quota.parts).toEqual({
    keys: usedBytes,
    leases: 512,
    locks: 518,
    states: 70,
    results: 30,
  });
  expect(quota.usedBytes).toBe(usedBytes + 512 + 518 + 70 + 30);
});

it('all walks together take one slice in each turn, and go on after writes', async () => {
  const machine = storeWith(manyKeys);
  const service = serviceOf(machine);
  let turns = 0;
  const write = () => {
    appliedTo(machine, { type: 'set', key: `k/${turns}`, value: text('x'.repeat(turns++)) }, 1);
    next = setImmediate(write);
  };
  let next = setImmediate(write);
  const [usage, page] = await Promise.all([
    service.usage(ownContext, options),
    service.folder(ownContext, options),
  ]);
  clearImmediate(next);
  expect([usage, ...page.items]).toMatchObject([{ keys: 2000 }, { keys: 2000 }]);
  expect(turns).toBeGreaterThanOrEqual(30);
});

it('a walk needs room in the budget, and ends when its request has lost it', async () => {
  const service = serviceOf(storeWith(manyKeys));
  for (let granted of [0, 2]) {
    const memory = { take: () => (granted-- > 0 ? null : overloaded) };
    await expect(service.usage({ ...ownContext, memory }, options)).rejects.toBe(overloaded);
  }
});

it('a page of folders visits only their keys, wherever it begins', async () => {
  const folder = (i: number) => `u/${String(i).padStart(4, '0')}/`;
  const service = serviceOf(storeWith(manyKeys.map((_, i) => `${folder(i)}profile`)));
  for (const after of [0, 1900]) {
    const page = await service.folder(ownContext, {
      ...options,
      prefix: 'u/',
      after: folder(after),
      limit: 10,
    });
    expect([page.next, page.visitedKeys]).toEqual([folder(after + 10), 11]);
  }
});

it('a page of keys skips the content of the folders between them', async () => {
  const service = serviceOf(storeWith(['a', ...manyKeys, 'k0', 'z']));
  for (const [after, keys] of [
    ['k/', ['a', 'k0', 'z']],
    ['a', ['k0', 'z']],
  ] as const) {
    const page = await service.folder(ownContext, { ...options, after });
    expect(page.items).toMatchObject(keys.map((key) => ({ key })));
    expect(page.visitedKeys).toBeLessThan(30);
  }
});
