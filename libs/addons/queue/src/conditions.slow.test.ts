import { type Client, type Operation, QuorateError, type Transaction } from '@quorate/client';
import { until } from '@quorate/test-kit';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all, gate } from '@quorate/test-kit/promises';
import { describe, expect, it, vi } from 'vitest';
import { type Job, type JobResult, queue, type WorkOptions } from './index.js';
import { count, hasCounts, openInOneMoment, startWorker } from './test/workers.js';

const newClient = oneNode();
const set = (key: string, value: string): Operation => ({ type: 'set', key, value });
const isHeld = { key: 'seat', value: 'held' };
const sell = (name: string) => ({ if: [isHeld], writes: [set('seat', name)] });
const noResponse = new QuorateError('timeout', 'No response.', { outcome: 'unknown' });
const conditionFailed = { code: 'condition-failed', outcome: 'not-applied' };

async function withHeldSeat(): Promise<Client> {
  const db = newClient();
  await db.set('seat', 'held');
  return db;
}

/** Runs one job for each result. All handlers return at the same moment, in this order. */
async function endTogether(db: Client, results: readonly unknown[], options: WorkOptions = {}) {
  const jobs = queue<number>(db, 'q');
  await Promise.all(results.map((_, i) => jobs.add(i, { id: i })));
  const end = gate();
  const worker = startWorker(jobs, ({ data }) => end.opened.then(() => results[data]), {
    concurrency: results.length,
    attempts: 1,
    drainMs: 100_000,
    ...options,
  });
  await until('all jobs to start', () => worker.seen.length === results.length);
  await openInOneMoment(end);
  await worker.stop();
  return { ...worker, jobs, failed: await all(jobs.failed()) };
}

/** Lets `instead` handle the first transaction that writes the key. */
function interceptWrite(
  db: Client,
  key: string,
  instead: (send: () => ReturnType<Client['txn']>) => ReturnType<Client['txn']>,
): void {
  const txn = db.txn.bind(db);
  const spy = vi.spyOn(db, 'txn').mockImplementation((transaction: Transaction, options) => {
    if (!transaction.then?.some((one) => one.key === key)) return txn(transaction, options);
    spy.mockRestore();
    return instead(() => txn(transaction, options));
  });
}

describe('a job with conditions', () => {
  it('writes nothing if one is false, and its next attempt can read again', async () => {
    const db = await withHeldSeat();
    const jobs = queue(db, 'q');
    await jobs.add(1);
    const handle = async ({ attempt }: Job): Promise<JobResult> => {
      const { index, value } = (await db.getEntry('seat'))!;
      if (attempt === 1) await db.set('seat', 'cancelled');
      return { if: [{ key: 'seat', index }], writes: [set(`read/${attempt}`, value)] };
    };
    const { errors } = startWorker(jobs, handle);
    await until('the job to end', () => db.get('read/2'));
    expect(await all(db.list('read/'))).toMatchObject([{ key: 'read/2', value: 'cancelled' }]);
    expect(errors).toMatchObject([conditionFailed]);
    await hasCounts(jobs);
  });

  it('fails for a false one even if its writes are empty', async () => {
    const { errors, failed } = await endTogether(newClient(), [{ if: [isHeld], writes: [] }]);
    expect([errors, failed]).toMatchObject([[conditionFailed], [{ attempts: 1 }]]);
  });

  it('takes every kind of condition that txn takes, and up to 127', async () => {
    const db = await withHeldSeat();
    await db.set('stock', '3');
    await using lock = await db.acquire('lock');
    const kinds = [lock.fence, { key: 'stock', atLeast: 3 }, { key: 'none', index: null }];
    const { errors } = await endTogether(db, [
      { if: [...kinds, ...Array.from({ length: 124 }, () => isHeld)], ...count('n') },
      { if: [{ ...lock.fence, token: lock.token + 1 }], ...count('n') },
    ]);
    expect([await db.get('n'), errors]).toMatchObject(['1', [conditionFailed]]);
  });

  it('sees the writes of an earlier job with conditions', async () => {
    const db = await withHeldSeat();
    const { failed } = await endTogether(db, [sell('ann'), sell('bob')]);
    expect([await db.get('seat'), failed]).toMatchObject(['ann', [{ id: '1' }]]);
  });

  it('sees the writes of an earlier job, even if the batch of that job is split', async () => {
    const db = await withHeldSeat();
    await db.set('text', 'no number');
    const cancel = { writes: [set('seat', 'cancelled')] };
    const { failed } = await endTogether(db, [count('text'), cancel, sell('ann')]);
    expect(await db.get('seat')).toBe('cancelled');
    expect(failed.map(({ id }) => id)).toEqual(['0', '2']);
  });

  it('leaves the jobs without conditions in one log entry, whether its own are true or false', async () => {
    const db = await withHeldSeat();
    const results = Array.from({ length: 40 }, (_, i) =>
      i % 2 === 0 ? { if: i % 4 === 0 ? [] : undefined, ...count(`plain/${i}`) } : sell('ann'),
    );
    const { failed } = await endTogether(db, results);
    const plain = await all(db.list('plain/'));
    expect(plain.map(({ value }) => value)).toEqual(Array(20).fill('1'));
    expect(new Set(plain.map(({ index }) => index)).size).toBe(1);
    expect(failed).toHaveLength(19);
  });

  it.each([
    ['true', 'held', { seat: 'ann', failed: 0 }],
    ['false', 'sold', { seat: 'sold', failed: 1 }],
  ])('ends once if they are %s, and the response is lost', async (_, before, expected) => {
    const db = newClient();
    await db.set('seat', before);
    interceptWrite(db, 'seat', (send) => send().then(() => Promise.reject(noResponse)));
    const { errors, failed } = await endTogether(db, [sell('ann')]);
    expect({ seat: await db.get('seat'), failed: failed.length }).toEqual(expected);
    expect(errors).toMatchObject([noResponse, ...failed.map(() => conditionFailed)]);
  });

  it('is reported once if one is false, and the response to its failure is lost', async () => {
    const db = newClient();
    const failure = 'queues/q/v1/failed/0';
    interceptWrite(db, failure, (send) => send().then(() => Promise.reject(noResponse)));
    const { errors, failed } = await endTogether(db, [sell('ann')]);
    expect([errors, failed]).toMatchObject([[noResponse, conditionFailed], [{ attempts: 1 }]]);
  });

  it.each(['held', 'sold'])(
    'writes and reports nothing if its worker has lost it, and the seat is %s',
    async (seat) => {
      const db = newClient();
      await db.set('seat', seat);
      interceptWrite(db, 'seat', async (send) => {
        // A later claim writes the same ticket again, with another index.
        const [ticket] = await all(db.list('queues/q/v1/running/'));
        await db.set(ticket!.key, '');
        return send();
      });
      const { errors, failed } = await endTogether(db, [sell('ann')]);
      expect([await db.get('seat'), errors, failed]).toEqual([seat, [], []]);
    },
  );
});

describe("a handler's result", () => {
  const writes = [set('seat', 'ann')];

  it.each([
    [{ writes, then: writes }, 'the field then beside writes'],
    [{ writes: [], then: [] }, 'the field then beside writes'],
    [{ writes, else: null }, 'the field else beside writes'],
    [{ writes, fence: { lock: 'a', token: 1 } }, 'the field fence beside writes'],
    [{ writes, if: isHeld }, 'a field if that is not a list'],
    [{ writes: [], if: null }, 'a field if that is not a list'],
    [{ writes, if: false }, 'a field if that is not a list'],
    [{ writes, if: [isHeld, { key: 'seat', equals: 'held' }] }, 'if.1'],
    [{ writes, if: [undefined] }, 'if.0'],
    [{ writes, if: Array(128).fill(isHeld) }, 'at most 127'],
    [{ if: [isHeld], then: writes }, 'operations in then or else'],
    [{ then: [writes] }, 'operations in then or else'],
    [{ then: writes[0] }, 'operations in then or else'],
    [{ else: [{ type: 'get', key: 'seat' }] }, 'operations in then or else'],
  ])('fails the job without a retry, and writes nothing: case %#', async (result, words) => {
    const db = await withHeldSeat();
    const { failed } = await endTogether(db, [result], { attempts: 10 });
    expect(failed).toMatchObject([{ attempts: 1 }]);
    expect(failed[0]!.error).toContain(words);
    expect(await db.get('seat')).toBe('held');
  });

  it.each([
    { if: 'it rains', then: 'stay', else: ['go'], fence: 'wood' },
    { if: [{ key: 'seat', value: 'sold' }], then: [] },
    { type: 'get', key: 'seat' },
    { writes: [], if: undefined, then: undefined, note: 'other fields are ignored' },
  ])('finishes the job: %j', async (result) => {
    const { jobs, errors } = await endTogether(newClient(), [result]);
    expect(errors).toEqual([]);
    await hasCounts(jobs);
  });
});
