import { expect, test } from 'vitest';
import {
  ErrorBody,
  isEvent,
  Leader,
  NodeEvent,
  nodeIdPattern,
  StatusFrame,
  Written,
} from './index.js';

test('parsing an event keeps fields that the schema does not define', () => {
  const event = {
    seq: 7,
    at: 1.5,
    time: 1,
    type: 'vote-cast',
    text: 'vote to n2',
    candidate: 'n2',
  };
  expect(NodeEvent.parse(event)).toEqual(event);
});

test('an event has a type only with all fields of that type, so that a renamed field is not read as 0', () => {
  const head = { seq: 7, at: 1.5, time: 1, type: 'election-won', text: 'election won' };
  const whole = { ...head, term: 2, tally: 2, later: true };
  const renamed = { ...head, epoch: 2, tally: 2 };
  expect(isEvent(whole, ['started', 'election-won'])).toBe(true);
  expect(isEvent(whole, ['started'])).toBe(false);
  expect(isEvent(renamed, ['election-won'])).toBe(false);
});

test('messages with additional fields of a later version are accepted', () => {
  expect(Written.parse({ index: 3, term: 1, at: 'later' })).toEqual({ index: 3, term: 1 });
  expect(Leader.safeParse({ id: 'n1', address: 'a:1', url: null, since: 5 }).success).toBe(true);
});

test('an error body must have the outcome `not-applied` or `unknown`', () => {
  const body = { code: 'deadline', message: 'no answer', retryable: true, leader: null };
  expect(ErrorBody.safeParse({ ...body, outcome: 'unknown' }).success).toBe(true);
  expect(ErrorBody.safeParse({ ...body, outcome: 'perhaps' }).success).toBe(false);
  expect(ErrorBody.safeParse(body).success).toBe(false);
});

test('a status frame with an incomplete status is refused', () => {
  expect(StatusFrame.safeParse({ run: 'r', frame: 1, at: 0, status: { id: 'n1' } }).success).toBe(
    false,
  );
});

test.each(['n1', 'a', 'Node_1.eu-west', 'x'.repeat(63)])('%s is a valid node id', (id) => {
  expect(nodeIdPattern.test(id)).toBe(true);
});

test.each(['', 'x'.repeat(64), 'a b', 'a/b', 'ä', 'n1\n', '../n1'])(
  '%j is not a valid node id',
  (id) => {
    expect(nodeIdPattern.test(id)).toBe(false);
  },
);
