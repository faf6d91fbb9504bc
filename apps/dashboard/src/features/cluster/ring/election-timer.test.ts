import { expect, test } from 'vitest';
import { leading, status } from '../../../../test/fixtures.js';
import { heartbeat, Recorded } from '../../../../test/recorded.js';
import { tracedElectionAt } from './election-timer.js';

const timer = (recorded: Recorded, ms: number, node = 'n2') => {
  const found = tracedElectionAt(recorded.history, node, recorded.t(ms));
  return found && found - recorded.start;
};
const waiting = (electionInMs: number) => status('n2', { electionInMs });
const heard = { from: 'n1', to: 'n2', message: heartbeat() };

test('a timer runs to the moment that the last status reported', () => {
  const recorded = new Recorded().frame('n2', 0, waiting(600));
  expect([0, 200].map((ms) => timer(recorded, ms))).toEqual([600, 600]);
});

test('a leader has no timer', () => {
  const recorded = new Recorded().frame('n1', 0, leading());
  expect(timer(recorded, 1, 'n1')).toBeNull();
});

test('a message of the leader restarts the timer when it arrives', () => {
  const recorded = new Recorded().frame('n2', 0, waiting(600));
  recorded.message({ ...heard, sent: 99, received: 100 });
  recorded.frame('n2', 250, waiting(700));
  expect([99, 100, 249].map((ms) => timer(recorded, ms))).toEqual([600, 950, 950]);
});

test('between two heartbeats without a status the middle of the range is taken', () => {
  const recorded = new Recorded().frame('n2', 0, waiting(600));
  for (const ms of [100, 200]) recorded.message({ ...heard, sent: ms - 1, received: ms });
  recorded.frame('n2', 250, waiting(700));
  expect([150, 200].map((ms) => timer(recorded, ms))).toEqual([850, 950]);
});

test('a closed connection of the leader shortens the timer to the recorded timeout', () => {
  const recorded = new Recorded()
    .frame('n2', 0, waiting(900))
    .event('n2', 10, 'peer-lost', { peer: 'n3', reason: 'closed' })
    .event('n2', 20, 'peer-lost', { peer: 'n1', reason: 'closed' });
  expect([15, 20].map((ms) => timer(recorded, ms))).toEqual([900, 120]);
  recorded.event('n2', 60, 'election-timeout', {
    term: 3,
    lastLeader: 'n1',
    cause: 'disconnected',
  });
  expect(timer(recorded, 20)).toBe(60);
});

test('a status that arrives after the closed connection, but is older, does not restore the timer', () => {
  const recorded = new Recorded()
    .frame('n2', 0, waiting(900))
    .event('n2', 20, 'peer-lost', { peer: 'n1', reason: 'closed' });
  const { frame } = recorded.history.of('n2').frames.last!;
  recorded.history.take({ t: recorded.t(30), kind: 'frame', node: 'n2', frame });
  expect(timer(recorded, 40)).toBe(120);
});

test('a campaign and a granted vote restart the timer', () => {
  const recorded = new Recorded()
    .frame('n2', 0, waiting(50))
    .event('n2', 50, 'election-started', { term: 4, preVote: true, votesNeeded: 2 })
    .event('n2', 60, 'vote-cast', { candidate: 'n3', term: 4, preVote: true, refusal: null })
    .event('n2', 70, 'vote-cast', { candidate: 'n3', term: 4, preVote: false, refusal: null });
  expect([50, 60, 70].map((ms) => timer(recorded, ms))).toEqual([800, 800, 820]);
});
