import { beforeAll, expect, test } from 'vitest';
import { Recorded } from '../../../test/recorded.js';
import { recordedElection } from '../../../test/recorded-election.js';
import type { History } from '../history.js';
import { downSpans, type ProcessEvent } from './process-events.js';
import { leaderPeriodsOf } from './leader-periods.js';
import { tapeOf } from '../../features/playback/logic/tape.js';
import { timelineOf } from './timeline.js';

let history: History;
let span: { from: number; to: number };
let first: string;
let second: string;

beforeAll(async () => {
  const { header, history: recorded } = await recordedElection();
  history = recorded;
  // From when all three were heard.
  const heard = [...history.nodes.values()].map(({ frames }) => frames.first?.t ?? NaN);
  span = { from: Math.max(...heard), to: header.to };
  first = history.viewAt(span.from).leadership.leader ?? '';
  second = history.viewAt(span.to).leadership.leader ?? '';
});

test('a recorded failover shows leaders, candidates, causes, votes and the winner', () => {
  expect([first, second].every((id) => id !== '') && first !== second).toBe(true);
  const { tenures, elections } = timelineOf(history);
  const before = tenures.findLast(({ node }) => node === first);
  expect(before?.end).toBe('killed');
  const won = elections.findLast(({ outcome }) => outcome === 'won');
  expect(won).toMatchObject({ candidate: second, cause: 'disconnected', lastLeader: first });
  expect(won?.rounds.map(({ preVote }) => preVote)).toEqual([true, false]);
  for (const { votes, votesNeeded } of won!.rounds) {
    const granted = votes.filter(({ refusal, counted }) => refusal === null && counted);
    expect(granted.length).toBeGreaterThanOrEqual(votesNeeded);
    expect(new Set(votes.map(({ voter }) => voter)).size).toBe(votes.length);
  }
});

test('the last answer of a voter counts: a refusal from an earlier election can arrive before it', () => {
  const recorded = new Recorded();
  recorded.event('n1', 0, 'election-started', { term: 3, preVote: false, votesNeeded: 2 });
  for (const [ms, refusal] of [
    [1, 'already-voted'],
    [2, null],
  ] as const) {
    recorded.event('n1', ms, 'vote-received', { from: 'n2', term: 3, preVote: false, refusal });
  }
  const [election] = timelineOf(recorded.history).elections;
  expect(election!.rounds[0]!.votes).toMatchObject([{ voter: 'n2', refusal: null }]);
});

test('a node that was killed is down until it starts', () => {
  const { processEvents } = timelineOf(history);
  const down = downSpans(processEvents, first).at(-1);
  expect(down?.to).toBeGreaterThan(down?.from ?? NaN);
  expect(
    processEvents
      .filter(({ node }) => node === first)
      .map(({ what }) => what)
      .slice(-2),
  ).toEqual(['killed', 'started']);
});

test('a node whose end is reported twice is down once', () => {
  const change = (t: number, what: ProcessEvent['what']) => ({
    key: `${t}`,
    node: 'n1',
    t,
    what,
    how: null,
  });
  const processEvents = [
    change(1, 'started'),
    change(5, 'crashed'),
    change(5, 'crashed'),
    change(9, 'started'),
  ];
  expect(downSpans(processEvents, 'n1')).toEqual([{ from: 5, to: 9 }]);
  expect(downSpans([...processEvents, change(12, 'killed')], 'n1').at(-1)).toEqual({
    from: 12,
    to: null,
  });
});

test('the time bar shows one leader at a time, and terms never decrease', () => {
  const periods = leaderPeriodsOf(timelineOf(history), span);
  expect(periods.map(({ leader }) => leader)).toEqual([first, null, second]);
  periods.slice(1).forEach((period, at) => {
    expect(period.from).toBe(periods[at]?.to);
    expect(period.term).toBeGreaterThanOrEqual(periods[at]?.term ?? NaN);
  });
});

test('the time bar shows the exit, the election and the writes, without gaps in the data', () => {
  const tape = tapeOf(history, span, 200);
  expect(tape.marks.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['killed', 'won']));
  expect(tape.writes.some((count) => count > 0)).toBe(true);
  expect(tape.noData).toEqual([]);
  const earlier = tapeOf(history, { from: span.from - 60_000, to: span.from - 30_000 }, 10);
  expect(earlier.noData).toEqual([{ from: span.from - 60_000, to: span.from - 30_000 }]);
});

test('a leader whose events are gone is known from its followers', () => {
  const story = new Recorded();
  const { start } = story;
  story.event('n1', 200, 'stepped-down', { term: 3 });
  story.event('n1', 300, 'leader-changed', { leader: 'n3', term: 4 });
  story.event('n2', 310, 'leader-changed', { leader: 'n3', term: 4 });
  story.event('n2', 500, 'role-changed', { role: 'leader', term: 5 });
  const periods = leaderPeriodsOf(timelineOf(story.history), { from: start, to: start + 600 });
  expect(periods.map(({ from, term, leader }) => [from - start, term, leader])).toEqual([
    [0, 3, 'n1'],
    [200, 3, null],
    [300, 4, 'n3'],
    [500, 5, 'n2'],
  ]);
});
