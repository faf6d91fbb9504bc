import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import { QuorateError } from '../error.js';
import type { Query } from '../http/urls.js';
import { KeyCall, type KeyOperation } from '../keys/key-call.js';
import type { Call } from '../routing/call.js';
import { watchCounts } from '../test/order-counts.js';
import { CallOrder } from './call-order.js';
import { takeInOrder } from './chaining.js';
import { Place } from './place.js';

const terms = { timeoutMs: Infinity, signal: undefined };

/** A call order whose calls wait in `ready` until a step puts them into a batch. */
function newWorld() {
  const ready: KeyCall[] = [];
  const sender = { send: (call: KeyCall) => void ready.push(call), close: () => Promise.resolve() };
  const order = new CallOrder(sender, { outageCause: null, delayCause: '' });
  return { order, ready, calls: [] as Call[] };
}

type World = ReturnType<typeof newWorld>;

function send({ order, calls }: World, operation: KeyOperation, query?: Query, isOrdered = true) {
  const call = new KeyCall(operation, query, terms, isOrdered);
  calls.push(call);
  order.send(call);
}

/** Whether a call succeeds or fails makes no difference to the order. */
function end(call: Call | undefined): void {
  call?.rejectAs(new QuorateError('aborted', 'The call was aborted.'));
  if (call instanceof Place) call.leave();
}

const steps = {
  write: (world, key) => send(world, { type: 'remove', key }),
  writeWithoutOrder: (world, key) => send(world, { type: 'remove', key }, undefined, false),
  get: (world, key) => send(world, { type: 'get', key }),
  getWithMinIndex: (world, key) => send(world, { type: 'get', key }, { minIndex: 1 }),
  txn: (world, key) =>
    send(world, { type: 'txn', if: [{ key, exists: true }], then: [{ type: 'remove', key: 'b' }] }),
  update: ({ order, calls }, key) => calls.push(order.placeOnKey(key, terms)),
  list: ({ order, calls }, key) => calls.push(order.placeOnPrefix(key, false, terms)),
  removePrefix: ({ order, calls }, key) => calls.push(order.placeOnPrefix(key, true, terms)),
  releaseLock: ({ order, calls }, _key, pick) => {
    const place = order.afterWritesSince(pick % (order.mark + 1), terms);
    if (place !== null) calls.push(place);
  },
  batch: ({ ready }) => takeInOrder(ready, () => true),
  endOldest: ({ calls }) => end(calls.shift()),
  endAny: ({ calls }, _key, pick) => end(calls.splice(pick % calls.length, 1)[0]),
} satisfies Record<string, (world: World, key: string, pick: number) => unknown>;

const step = fc.record({
  name: fc.constantFrom(...(Object.keys(steps) as (keyof typeof steps)[])),
  key: fc.constantFrom('a', 'ab', 'b'),
  pick: fc.nat(),
});

test.prop([fc.array(step, { maxLength: 60, size: 'max' })], { numRuns: runs(500) })(
  'no count of the call order is ever negative, and all are zero while no call is open',
  (sequence) => {
    const world = newWorld();
    const violation = watchCounts(world.order);
    for (const { name, key, pick } of sequence) {
      steps[name](world, key, pick);
      expect(violation()).toBeNull();
    }
    for (const call of world.calls) {
      end(call);
      expect(violation()).toBeNull();
    }
    expect(world.order.counts).toEqual({ open: 0, waiting: 0, turns: [] });
  },
);
