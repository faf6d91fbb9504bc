import { expect, test } from 'vitest';
import { heartbeat, Recorded, voteRequest } from '../../../../test/recorded.js';
import { nextMoment, previousMoment } from './moments.js';

function recorded(): Recorded {
  const told = new Recorded();
  told.event('n1', 0, 'election-won');
  told.message({ from: 'n1', to: 'n2', sent: 2, received: 3, message: heartbeat() });
  told.message({ from: 'n2', to: 'n3', sent: 4, received: 5, message: voteRequest(4) });
  told.event('n3', 6, 'election-won');
  return told;
}

/** All moments from one end to the other. */
function walk(find: typeof nextMoment, from: number, withMessages: boolean) {
  const told = recorded();
  const moments: number[] = [];
  let t = find(told.history, told.t(from), withMessages);
  while (t !== null) {
    moments.push(t - told.start);
    t = find(told.history, t, withMessages);
  }
  return moments;
}

test('a step stops at each event', () => {
  expect(walk(nextMoment, -1, false)).toEqual([0, 6]);
  expect(walk(previousMoment, 9, false)).toEqual([6, 0]);
});

test('a step can also stop where a message is sent and received', () => {
  expect(walk(nextMoment, -1, true)).toEqual([0, 2, 3, 4, 5, 6]);
  expect(walk(previousMoment, 9, true)).toEqual([6, 5, 4, 3, 2, 0]);
});
