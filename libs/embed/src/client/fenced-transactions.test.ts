import type { Condition, Transaction } from '@quorate/client';
import { expect, it, onTestFinished } from 'vitest';
import { embed } from '../index.js';

const [met, unmet] = [false, true].map((exists) => [{ key: 'missing', exists }]);
const then = [{ type: 'increment', key: 'then' }] as const;
const reads = [{ type: 'get', key: 'else' }] as const;
const writes = [{ type: 'increment', key: 'else' }] as const;
const lost = { code: 'lock-lost', outcome: 'not-applied', status: 409, retryable: false };

async function start() {
  const app = await embed({ inMemory: true });
  onTestFinished(() => app.close());
  const db = app.db.withPrefix('shop/');
  return { db, lostFence: await db.lock('a', ({ fence }) => fence) };
}

it.each<[string, Transaction, object]>([
  ['no condition', { then, else: writes }, { succeeded: true }],
  ['a true condition', { if: met, then, else: reads }, { succeeded: true }],
  ['a false condition', { if: unmet, then }, { succeeded: false, results: [] }],
  ['an else that reads', { if: unmet, then, else: reads }, { results: [{ found: null }] }],
])('a transaction with %s runs only while its fence holds', async (_, transaction, result) => {
  const { db, lostFence } = await start();
  await db.lock('a', async ({ fence }) => {
    await expect(db.set('a', '', { fence: lostFence })).rejects.toMatchObject(lost);
    await expect(db.txn(transaction, { fence: lostFence })).rejects.toMatchObject(lost);
    expect(await db.count()).toBe(0);
    expect(await db.txn(transaction, { fence })).toMatchObject(result);
  });
});

it.each<[string, Transaction]>([
  ['an else that writes', { if: unmet, then, else: writes }],
  ['128 conditions', { if: Array<Condition>(128).fill(met![0]!), then }],
])('a fenced transaction with %s is rejected, and writes nothing', async (why, txn) => {
  const { db } = await start();
  await expect(db.lock('a', ({ fence }) => db.txn(txn, { fence }))).rejects.toThrow(why);
  expect(await db.count()).toBe(0);
});

it("the argument of a lock's callback is valid as options, and fences the write", async () => {
  const { db } = await start();
  const { fence, token } = await db.lock('a', async (grant) => {
    await db.set('a', '1', grant);
    await db.update('a', () => 2, { ...grant, ttlMs: 60_000 });
    await db.txn({ then }, grant);
    return grant;
  });
  const lostGrant = { fence, token };
  await expect(db.set('a', '3', lostGrant)).rejects.toMatchObject(lost);
  expect(await db.get('a')).toBe('2');
});
