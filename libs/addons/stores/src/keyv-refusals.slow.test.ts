import { Client, QuorateError } from '@quorate/client';
import { maxValueBytes } from '@quorate/client/internals';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { hourMs } from '@quorate/test-kit/hours';
import { warnings } from '@quorate/test-kit/warnings';
import { Keyv } from 'keyv';
import { KeyvBridgeAdapter, Keyv as Keyv6 } from 'keyv6';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type KeyvStore, keyvStore } from './index.js';

const newClient = oneNode({ QUORATE_QUOTA: '1MiB' });
const tooLarge = 'x'.repeat(maxValueBytes);
const overHalfOfQuota = 'x'.repeat(600_000);
beforeAll(() => newClient().set('filler', overHalfOfQuota));

function failNext(method: 'setJson' | 'remove', error: QuorateError): void {
  const spy = vi.spyOn(Client.prototype, method).mockRejectedValueOnce(error);
  onTestFinished(() => spy.mockRestore());
}

it('a refused write keeps a cart by default, with one warning that names the option cache', async () => {
  const warned = warnings();
  const carts = new Keyv(keyvStore(newClient(), { prefix: 'carts/' }), { ttl: hourMs });
  await carts.set('ann', 'tea');
  for (const value of [tooLarge, overHalfOfQuota]) {
    expect(await carts.set('ann', value)).toBe(false);
  }
  expect(await carts.get('ann')).toBe('tea');
  expect(warned).toEqual([expect.stringMatching(/carts\/'.*cache: true/)]);
});

it.each([
  [false, hourMs, []],
  [true, undefined, [expect.stringContaining('Set ttl')]],
])('with cache: %s and the TTL %s, a refused write warns %j', async (cache, ttl, expected) => {
  const warned = warnings();
  const keyv = new Keyv(keyvStore(newClient(), { cache }));
  await keyv.set('key', 'old', ttl);
  await keyv.set('key', tooLarge, ttl);
  expect(warned).toEqual(expected);
});

it.each([
  ['gets a new store', (store: KeyvStore) => new Keyv(store)],
  [
    'gets a store whose setMany was read',
    (store: KeyvStore) => (Reflect.get(store, 'setMany'), new Keyv(store)),
  ],
  [
    'has no namespace and gets its store later',
    (store: KeyvStore) => Object.assign(new Keyv({ namespace: '' }), { store }),
  ],
])('setMany runs the hooks of set, with a result for each entry, if Keyv 5 %s', async (_, make) => {
  const [keyv, hook] = [make(keyvStore(newClient())), vi.fn<() => void>()];
  keyv.hooks.addHandler('preSet', hook);
  const entries = [tooLarge, 'small'].map((value, at) => ({ key: String(at), value }));
  expect(await keyv.setMany(entries)).toEqual([false, true]);
  expect(hook).toHaveBeenCalledTimes(2);
});

describe.each([
  ['Keyv 5', (store: KeyvStore) => new Keyv(store)],
  ['Keyv 6', (store: KeyvStore) => new Keyv6(store) as unknown as Keyv],
  [
    'Keyv 6 with its bridge',
    (store: KeyvStore) => new Keyv6(new KeyvBridgeAdapter(store as never)) as unknown as Keyv,
  ],
])('%s', (_, newKeyv) => {
  async function withOldEntry(ttl: number | undefined, options: object = { cache: true }) {
    warnings();
    const keyv = newKeyv(keyvStore(newClient(), options));
    const codes: string[] = [];
    keyv.on('error', ({ code }: QuorateError) => codes.push(code));
    await keyv.set('key', 'old', ttl);
    return { keyv, codes };
  }

  describe.each([
    ['payload-too-large', tooLarge],
    ['quota-exceeded', overHalfOfQuota],
  ])('after %s', (code, value) => {
    it('set reports the refusal, and leaves no stale entry', async () => {
      const { keyv, codes } = await withOldEntry(hourMs);
      expect(await keyv.set('key', value, hourMs)).toBe(false);
      expect([await keyv.get('key'), codes]).toEqual([undefined, [code]]);
    });

    it('setMany leaves no stale entry, also after the first refused one', async () => {
      const { keyv, codes } = await withOldEntry(hourMs);
      const entries = Object.entries({ key: value, small: 'new', last: value });
      for (const [key] of entries) await keyv.set(key, 'old', hourMs);
      await keyv.setMany(entries.map((entry) => ({ key: entry[0], value: entry[1], ttl: hourMs })));
      expect(await keyv.getMany(['key', 'small', 'last'])).toEqual([undefined, 'new', undefined]);
      expect(codes).toContain(code);
    });
  });

  it.each([
    ['the old entry has no TTL', undefined, hourMs, undefined],
    ['the write has no TTL', hourMs, undefined, undefined],
    ['the store has cache: false', hourMs, hourMs, { cache: false }],
    ['the store has no option cache', hourMs, hourMs, {}],
  ])('a refused write keeps the old entry if %s', async (_name, oldTtl, ttl, options) => {
    const { keyv } = await withOldEntry(oldTtl, options);
    await keyv.set('key', tooLarge, ttl);
    expect(await keyv.get('key')).toBe('old');
  });

  it.each([
    ['overloaded', 'not-applied', undefined],
    ['no-leader', 'not-applied', 'old'],
    ['unexpected', 'unknown', 'old'],
  ] as const)('after %s with the outcome %s, the entry is %s', async (code, outcome, left) => {
    const { keyv, codes } = await withOldEntry(hourMs);
    failNext('setJson', new QuorateError(code, code, { outcome }));
    await keyv.set('key', 'new', hourMs);
    expect([await keyv.get('key'), codes]).toEqual([left, [code]]);
  });

  it('reports the error of the removal if the stale entry stays', async () => {
    const { keyv, codes } = await withOldEntry(hourMs);
    failNext('remove', new QuorateError('no-leader', 'No leader.'));
    await keyv.set('key', tooLarge, hourMs);
    expect(codes).toEqual(['no-leader']);
  });
});
