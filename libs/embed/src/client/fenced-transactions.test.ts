import type { Condition, Transaction } from '@quorate/client';
import { warnings } from '@quorate/test-kit/warnings';
import { expect, it, onTestFinished } from 'vitest';
import { embed } from '../index.js';

const [met, unmet] = [false, true].map((exists) => [{ key: 'missing', exists }]);
const then = [{ type: 'increment', key: 'then' }] as const;
const reads = [{ type: 'get', key: 'else' }] as const;
const writes = [{ type: 'increment', key: 'else' }] as const;
const lost = { code: 'lock-lost', outcome: 'not-applied', status: 409, retryable: false };

async function start(strict: boolean) {
  const app = await embed({ inMemory: true, strict });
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
  const [warned, { db, lostFence }] = [warnings(), await start(false)];
  await db.lock('a', async ({ fence }) => {
    await expect(db.set('a', '', { fence: lostFence })).rejects.toMatchObject(lost);
    await expect(db.txn(transaction, { fence: lostFence })).rejects.toMatchObject(lost);
    expect(await db.count()).toBe(0);
    expect(await db.txn(transaction, { fence })).toMatchObject(result);
  });
  expect(warned).toEqual([]);
});

it.each<[string, Transaction]>([
  ['an else that writes', { if: unmet, then, else: writes }],
  ['128 conditions', { if: Array<Condition>(128).fill(met![0]!), then }],
])('with %s, the fence is checked first with a warning, and strict rejects', async (why, txn) => {
  const [warned, { db, lostFence }] = [warnings(), await start(false)];
  await expect(db.txn(txn, { fence: lostFence })).rejects.toMatchObject(lost);
  const { results } = await db.lock('a', ({ fence }) => db.txn(txn, { fence }));
  expect([results, warned]).toMatchObject([[{ value: 1 }], [expect.stringContaining(why)]]);

  const { db: strict } = await start(true);
  await expect(strict.lock('a', ({ fence }) => strict.txn(txn, { fence }))).rejects.toThrow(why);
  expect(await strict.count()).toBe(0);
});
