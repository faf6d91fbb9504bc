import type { Client } from '@quorate/client';
import { expect, it } from 'vitest';
import { Groups } from './groups.js';

it('takes a million simultaneous steps, refuses the next, and takes it when the others have ended', async () => {
  const db = { txn: () => Promise.resolve({ succeeded: true }) } as unknown as Client;
  const groups = new Groups(db, { timeoutMs: 60_000 });
  const then = [{ type: 'remove', key: 'key' } as const];
  const run = (job: number) => groups.run({ job: String(job), if: [], then });
  let succeeded = 0;
  const count = () => succeeded++;
  for (let job = 1; job < 1_000_000; job++) run(job).then(count, () => null);
  const [last, refused] = [run(0), run(-1)];
  await expect(refused).rejects.toMatchObject({ code: 'overloaded', outcome: 'not-applied' });
  expect([await last, await run(-1), succeeded]).toEqual([true, true, 999_999]);
});
