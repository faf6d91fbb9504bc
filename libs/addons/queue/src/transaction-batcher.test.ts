import { type Client, QuorateError } from '@quorate/client';
import { beforeEach, expect, it, vi } from 'vitest';
import { TransactionBatcher } from './transaction-batcher.js';

const timeoutMs = 1000;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  return () => vi.useRealTimers();
});

/** A client whose cluster needs 400 ms for each transaction, and is silent from `outageAt` on. */
function slowClient(outageAt = Infinity): Client {
  const txn = (_: unknown, callOptions: { timeoutMs: number }) =>
    new Promise((resolve, reject) => {
      const isAnswered = callOptions.timeoutMs >= 400 && performance.now() + 400 < outageAt;
      if (isAnswered) setTimeout(resolve, 400, { succeeded: true });
      else setTimeout(reject, callOptions.timeoutMs, new QuorateError('timeout', 'No answer.'));
    });
  return { txn } as unknown as Client;
}

/** Each transaction fills a batch. Gives each transaction's result or error code, and the time at which it settled. */
async function runTransactions(batcher: TransactionBatcher, length: number) {
  const then = [{ type: 'set', key: 'key', value: 'x'.repeat(20_000) } as const];
  const ends = Array.from({ length }, async (_, i) => {
    const running = batcher.run({ job: String(i), if: [], then });
    const result = await running.catch((error: unknown) => (error as QuorateError).code);
    return { result, at: performance.now() };
  });
  await vi.runAllTimersAsync();
  return Promise.all(ends);
}

it('lets no transaction time out while the transactions before it are answered', async () => {
  const ends = await runTransactions(new TransactionBatcher(slowClient(), { timeoutMs }), 100);
  expect(ends.map(({ result }) => result)).toEqual(Array(100).fill(true));
  expect(ends.at(-1)!.at).toBeGreaterThan(2 * timeoutMs);
});

it('settles all waiting transactions within one time limit after the last answer', async () => {
  const ends = await runTransactions(new TransactionBatcher(slowClient(1300), { timeoutMs }), 100);
  expect(ends.map(({ result }) => result)).toEqual(ends.map((_, i) => i < 48 || 'timeout'));
  expect(Math.max(...ends.map(({ at }) => at))).toBe(1200 + timeoutMs);
});

it('sends repeatable transactions alone after a refusal whose outcome is unknown, and other transactions never again', async () => {
  const refusal = new QuorateError('payload-too-large', 'Too large.', { outcome: 'unknown' });
  const txn = ({ then }: { then: { key: string }[] }) =>
    then.some(({ key }) => key === 'large')
      ? Promise.reject(refusal)
      : Promise.resolve({ succeeded: true });
  const runBoth = (isRepeatable: boolean) => {
    const batcher = new TransactionBatcher({ txn } as unknown as Client, { timeoutMs });
    const run = (key: string) =>
      batcher.run({ job: key, if: [], then: [{ type: 'remove', key }], isRepeatable });
    return Promise.all(['small', 'large'].map((key) => run(key).catch((error: unknown) => error)));
  };
  expect(await runBoth(true)).toEqual([true, refusal]);
  expect(await runBoth(false)).toEqual([refusal, refusal]);
});
