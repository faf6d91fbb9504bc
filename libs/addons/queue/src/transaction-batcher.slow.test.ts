import type { Client } from '@quorate/client';
import { expect, it } from 'vitest';
import { TransactionBatcher } from './transaction-batcher.js';

it('takes a million simultaneous transactions, refuses the next, and takes it when the others have ended', async () => {
  const db = { txn: () => Promise.resolve({ succeeded: true }) } as unknown as Client;
  const batcher = new TransactionBatcher(db, { timeoutMs: 60_000 });
  const then = [{ type: 'remove', key: 'key' } as const];
  const run = (job: number) => batcher.run({ job: String(job), if: [], then });
  let succeeded = 0;
  const count = () => succeeded++;
  for (let job = 1; job < 1_000_000; job++) run(job).then(count, () => null);
  const [last, refused] = [run(0), run(-1)];
  await expect(refused).rejects.toMatchObject({ code: 'overloaded', outcome: 'not-applied' });
  expect([await last, await run(-1), succeeded]).toEqual([true, true, 999_999]);
});
