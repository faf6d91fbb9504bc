import type { TxnRequest } from '@quorate/contract';
import { expect, test } from 'vitest';
import { reserveAnswer } from '../requests/txn-command.js';
import {
  Budget,
  kept,
  NodeBudget,
  overloaded,
  RequestMemory,
  TINY_REQUEST_BYTES,
} from './budget.js';

const MIB = 2 ** 20;

test('a reservation that does not fit keeps its size, and a released one cannot grow', () => {
  const budget = new Budget(10);
  const reservation = budget.reserve(6);
  expect(budget.reserve(5)).toBeNull();
  expect(reservation?.resize(11)).toBe(false);
  expect(budget.usedBytes).toBe(6);
  reservation?.release();
  reservation?.release();
  expect(reservation?.resize(1)).toBe(false);
  expect(budget.usedBytes).toBe(0);
});

test('large requests leave room for streams, these for small requests, and these for connections', () => {
  const budget = new NodeBudget(16);
  const { largeRequests, streams, smallRequests, connections } = budget;
  for (const part of [largeRequests, streams, smallRequests, connections]) {
    expect(part.reserve(1)).not.toBeNull();
    while (part.reserve(1) !== null);
  }
  expect(budget).toMatchObject({ usedBytes: 16, refusals: 4 });
});

test('a request that is refused its growth stays a small one', () => {
  const budget = new NodeBudget(16 * MIB);
  budget.streams.reserve(13 * MIB);
  const memory = new RequestMemory(budget);
  expect(memory.take(MIB)).toBe(overloaded);
  expect(budget.usedBytes).toBe(13 * MIB);
  expect(memory.take(100_000)).toBeNull();
  memory.release();
  expect(budget.usedBytes).toBe(13 * MIB);
});

test('a full budget refuses no tiny request', () => {
  const memory = new RequestMemory(new NodeBudget(0));
  expect(memory.take(TINY_REQUEST_BYTES)).toBeNull();
  expect(memory.take(1)).toBe(overloaded);
});

test('what a query has found is reserved with all its keys and values', () => {
  const budget = new NodeBudget(6 * MIB);
  const page = { items: [{ key: 'k'.repeat(MIB), value: new Uint8Array(MIB) }] };
  expect(kept(new RequestMemory(budget), page)).toBe(page);
  expect(() => kept(new RequestMemory(budget), page)).toThrow(overloaded);
});

test('a transaction that writes needs room for the escapes in its answer', () => {
  const take: TxnRequest = {
    then: [
      { type: 'get', key: 'a' },
      { type: 'remove', key: 'a' },
    ],
  };
  const memory = () => new RequestMemory(new NodeBudget(6 * MIB));
  expect(() => reserveAnswer(memory(), take, () => 'x'.repeat(MIB))).not.toThrow();
  expect(() => reserveAnswer(memory(), take, () => '\u0001'.repeat(MIB))).toThrow(overloaded);
});
