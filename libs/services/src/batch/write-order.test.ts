import { badRequest, errorBody, HttpError } from '@quorate/http';
import { expect, it } from 'vitest';
import { WriteOrder } from './write-order.js';

const noMemory = new HttpError(429, errorBody('overloaded', 'Full.', { retryable: true }));

/** Each write is its keys, then a number. Their checks end in reverse order. */
async function run(writes: readonly string[], failures: Record<string, HttpError> = {}) {
  const proposed: string[] = [];
  const order = new WriteOrder(writes, (write) => write.match(/[a-z]/g) ?? [], {
    propose: (data) => {
      proposed.push(Buffer.from(data).toString());
      return Promise.resolve({ index: 1, term: 1, result: { existed: true } });
    },
  });
  const results = writes.toReversed().map(async (write) => {
    if (write in failures) order.failed(write, failures[write]);
    else await order.placeOf(write).propose(Buffer.from(write), [], {});
  });
  return { proposed, results: await Promise.allSettled(results.reverse()) };
}

it('writes are proposed in their order, whichever check ends first', async () => {
  expect((await run(['a1', 'b2', 'a3'])).proposed).toEqual(['a1', 'b2', 'a3']);
});

it('a write that has to be sent again withholds those that depend on it, with its code', async () => {
  const { proposed, results } = await run(['a1', 'a2', 'c3', 'ab4', 'b5'], { a2: noMemory });
  const body = { code: 'overloaded', outcome: 'not-applied', retryable: true };
  expect(proposed).toEqual(['a1', 'c3']);
  expect(results.slice(3)).toMatchObject([{ reason: { body } }, { reason: { body } }]);
});

it('a write that is rejected permanently withholds nothing', async () => {
  expect((await run(['a1', 'a2'], { a1: badRequest('Wrong.') })).proposed).toEqual(['a2']);
});
