import { type BatchRequest, type BatchTxn, maxBatchBytes, maxValueBytes } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { ProposalChain } from '@quorate/raft/internals';
import { describe, expect, test, vi } from 'vitest';
import type { KvService } from '../requests/kv-service.js';
import type { RequestContext } from '../requests/request-context.js';
import type { WriteOptions } from '../requests/request-options.js';
import { BatchService, withoutRoom } from './batch-service.js';
import { batchAnswer } from './batch-answer.js';

const session = { id: 1, sequence: 1 };
const take = (key: string, more?: Partial<BatchTxn>): BatchTxn => ({
  type: 'txn',
  then: [
    { type: 'get', key },
    { type: 'remove', key },
  ],
  ...more,
});
const storedBytes = (key: string) => (key === 'large' ? maxValueBytes : 10);

function refusedOf(operations: BatchRequest['operations'], roomBytes = maxBatchBytes): number[] {
  const refused = withoutRoom(operations, roomBytes, storedBytes);
  return operations.flatMap((operation, i) => (refused.has(operation) ? i : []));
}

test('transactions run until their values fill the answer, and small ones also after that', () => {
  const large = (more?: Partial<BatchTxn>) => Array.from({ length: 9 }, () => take('large', more));
  expect(refusedOf(large())).toEqual([8]);
  expect(refusedOf([...large({ session }).slice(0, 3), take('small', { session })])).toEqual([
    1, 2,
  ]);
});

test('the room for a transaction covers its other branch, and what the batch itself writes', () => {
  const set = { type: 'set', key: 'small', value: 'x'.repeat(101) } as const;
  expect(refusedOf([take('small')], 100)).toEqual([]);
  expect(refusedOf([take('small'), set], 100)).toEqual([0]);
  expect(refusedOf([take('small', { else: [{ type: 'get', key: 'large' }] })], 100)).toEqual([0]);
});

test('a transaction that would read more than its limit gets room, so that it reports that error', () => {
  const gets = Array.from({ length: 9 }, () => ({ type: 'get', key: 'large' }) as const);
  expect(refusedOf([take('large', { session, else: gets })])).toEqual([]);
});

test('the values of a transaction that has written come before those that can be read again', () => {
  const stamps = { index: 1, createdIndex: 1, version: 1 };
  const get = { type: 'get', found: { value: 'x', encoding: 'utf8', ...stamps } } as const;
  const read = { index: 2, term: 1, succeeded: true, results: [get], bytes: 150 };
  const taken = { ...read, results: [get, { type: 'remove', existed: true } as const] };
  const { results } = batchAnswer([{ value: 'x'.repeat(150), ...stamps }, read, taken], 200);
  const noRoom = { error: { code: 'answer-too-large', outcome: 'not-applied' } };
  expect(results).toMatchObject([noRoom, noRoom, { succeeded: true }]);
});

describe('after a write that has to be sent again', () => {
  const overloaded = new HttpError(429, errorBody('overloaded', 'Full.', { retryable: true }));
  const removeB = { type: 'remove', key: 'b' } as const;

  /** Runs a batch whose first write, of the key `a`, is rejected for now. */
  async function runAfterRejectedSet(later: BatchRequest['operations'][number]) {
    const propose = vi.fn().mockResolvedValue({ index: 1, term: 1 });
    const write = (...args: unknown[]) =>
      (args.at(-1) as WriteOptions).lists?.propose(Buffer.of(), [], {});
    const kv = {
      writeLists: vi.fn(() => ({ propose })),
      localValueBytes: () => 0,
      set: () => Promise.reject(overloaded),
      remove: write,
      transact: write,
    };
    const service = new BatchService({} as never, kv as unknown as KvService);
    const operations = [{ type: 'set', key: 'a', value: '1' } as const, later];
    const context = { headers: {} } as RequestContext;
    const [, outcome] = await service.run(context, operations, { forward: true } as never);
    return { outcome, propose, kv };
  }

  test.each<[string, BatchRequest['operations'][number]]>([
    ['a removal of its key', { type: 'remove', key: 'a' }],
    [
      'a transaction that tests it',
      { type: 'txn', if: [{ key: 'a', exists: true }], then: [removeB] },
    ],
    ['a read of it with a session', { type: 'txn', then: [{ type: 'get', key: 'a' }], session }],
  ])('%s gets its error code, and does not run', async (_, later) => {
    const { outcome, propose, kv } = await runAfterRejectedSet(later);
    expect(outcome).toMatchObject({ error: { code: 'overloaded', outcome: 'not-applied' } });
    expect(propose).not.toHaveBeenCalled();
    // The chain gives the same guarantee for a write that fails after it was proposed.
    expect(kv.writeLists).toHaveBeenCalledWith(expect.anything(), expect.any(ProposalChain));
  });

  test('a write of another key runs', async () => {
    expect((await runAfterRejectedSet(removeB)).propose).toHaveBeenCalledOnce();
  });
});
