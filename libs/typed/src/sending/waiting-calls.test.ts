import { expect, test } from 'vitest';
import { WaitingCalls } from './waiting-calls.js';

test('a call shares no command with one that began more than a timeout later', () => {
  const waiting = new WaitingCalls();
  const ignore = () => undefined;
  const call = {
    action: 'add',
    act: ignore,
    call: '["add"]',
    args: [],
    key: undefined,
    hasRun: false,
  };
  for (const deadline of [1000, 2000, 2001]) {
    waiting.add({ ...call, deadline, resolve: ignore, reject: ignore });
  }
  expect(waiting.batch(1000).map(({ deadline }) => deadline)).toEqual([1000, 2000]);
});
