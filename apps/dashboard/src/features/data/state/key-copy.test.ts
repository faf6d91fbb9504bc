import { afterEach, expect, test, vi } from 'vitest';
import { FakeStore } from '../../../../test/fake-store.js';
import { KeyCopy } from './key-copy.svelte.js';
import { readKey } from './kv-api.js';
import { Writes } from './writes.svelte.js';

const address = { id: 'n1', url: 'http://localhost:8000' };
const { signal } = new AbortController();
afterEach(() => vi.unstubAllGlobals());

/** A rename whose transactions fail with these codes, and the idempotency keys that it has sent. */
async function failingRename(...codes: string[]) {
  const [store, sent] = [new FakeStore(), Array<string | null>()];
  vi.stubGlobal('fetch', (url: string, init: RequestInit) => {
    if (!url.includes('/txn')) return store.fetch(url, init);
    sent.push(new Headers(init.headers).get('idempotency-key'));
    const code = codes.shift();
    const outcome = code === 'timeout' ? 'unknown' : 'not-applied';
    const body = { code, outcome, message: 'Failed.', retryable: false, leader: null };
    return Promise.resolve(Response.json(body, { status: 503 }));
  });
  store.set('a', '1');
  const found = await readKey({ address, consistency: 'local' }, 'a');
  const copy = new KeyCopy('Rename', 'a', found!, new Writes());
  copy.to = 'b';
  return { copy, sent };
}

test.each([
  ['quota-exceeded', 'The store is full'],
  ['lease-not-found', 'lease has ended'],
])(
  'after a retry fails with %s, the next attempt has a new idempotency key',
  async (code, cause) => {
    const { copy, sent } = await failingRename('timeout', code, code);
    for (let i = 0; i < 3; i++) await copy.run(address, signal);
    expect(sent.map((id) => id === sent[0])).toEqual([true, true, false]);
    expect(copy.failure).toContain(cause);
  },
);

test('after an unknown outcome, another name has a new idempotency key', async () => {
  const { copy, sent } = await failingRename('timeout', 'timeout');
  await copy.run(address, signal);
  copy.to = 'c';
  await copy.run(address, signal);
  expect(new Set(sent).size).toBe(2);
});

test('a rename that is cancelled while it reads the key sends no transaction', async () => {
  const { copy, sent } = await failingRename();
  const dialog = new AbortController();
  const running = copy.run(address, dialog.signal);
  dialog.abort();
  expect([await running, sent]).toEqual([false, []]);
});
