import { expect, test } from 'vitest';
import { killed, leading, process, status } from '../../../../test/fixtures.js';
import { sample } from '../../../../test/heard.js';
import { Story } from '../../../../test/story.js';
import { say } from '../../../text/phrases.js';
import { causes } from '../causes-words.js';
import type { Explanation } from './answer.js';
import { explainWhy } from './explain.js';

const injected = {
  id: 'f1',
  peer: 'n2',
  direction: 'both',
  effect: { type: 'cut' },
  owner: 'ann',
  ttlMs: 60_000,
};

function ask(story: Story): Explanation | undefined {
  const answers = explainWhy({ kind: 'change' }, story.history, story.view);
  expect(answers).toHaveLength(1);
  return answers[0];
}

/** n1 led term 3 until n2 won term 4, three seconds ago; `before` tells what led to it. */
function succession(before: (story: Story) => void, timeout: object = { cause: 'timeout' }): Story {
  const story = new Story(leading('n2', { term: 4 }), status('n1'), status('n3'));
  story.happens(50_100, 'n1', 'election-started', { term: 3, preVote: false });
  story.happens(50_000, 'n1', 'election-won', { term: 3, tally: 2 });
  before(story);
  return story
    .happens(3_100, 'n2', 'election-timeout', { term: 3, lastLeader: 'n1', ...timeout })
    .happens(3_090, 'n2', 'election-started', { term: 4, preVote: false, votesNeeded: 2 })
    .happens(3_050, 'n2', 'vote-received', { term: 4, from: 'n3', preVote: false })
    .happens(3_000, 'n2', 'election-won', { term: 4, tally: 2 });
}

const change = { winner: 'n2', term: 4, before: 'n1' };

test('a page that has seen no election says so', () => {
  expect(ask(new Story())?.cause).toEqual({ kind: 'no-change' });
});

test('the first election has no previous leader', () => {
  const story = new Story()
    .happens(5_000, 'n1', 'election-timeout', { term: 0, lastLeader: null, cause: 'timeout' })
    .happens(4_950, 'n1', 'election-started', { term: 1, preVote: false })
    .happens(4_900, 'n1', 'election-won', { term: 1, tally: 1 });
  expect(ask(story)?.cause).toEqual({ kind: 'first', winner: 'n1', term: 1, before: null });
});

test('a killed leader is the cause, with time and signal', () => {
  const story = succession((one) => one.process(3_200, process('n1', killed)));
  const answer = ask(story);
  expect(answer?.cause).toEqual({ kind: 'process', ...change, what: 'killed', how: null });
  expect(answer?.proofs.map(({ kind, node }) => `${kind} ${node}`)).toEqual([
    'process n1',
    'event n2',
    'event n2',
    'event n2',
    'event n2',
  ]);
});

test('a process exit is the cause even if the supervisor reports it after the election has begun', () => {
  const story = succession((one) => one.happens(3_150, 'n2', 'peer-lost', { peer: 'n1' }));
  expect(ask(story.process(2_900, process('n1', killed)))?.cause.kind).toBe('process');
});

test('a process that ended after the election is not the cause', () => {
  const story = succession(() => undefined).process(1_000, process('n1', killed));
  expect(ask(story)?.cause.kind).toBe('silence');
});

test('a requested leadership transfer is the cause', () => {
  const story = succession((one) => one.happens(3_200, 'n1', 'transfer-started', { to: 'n2' }), {
    cause: 'transfer',
  });
  expect(ask(story)?.cause).toEqual({ kind: 'transfer', ...change });
});

test('a requested election is the cause', () => {
  expect(ask(succession(() => undefined, { cause: 'asked' }))?.cause.kind).toBe('asked');
});

test('faults between the old leader and the others are the cause, with their events as evidence', () => {
  const answer = ask(succession((one) => one.happens(6_000, 'n1', 'fault-injected', injected)));
  expect(answer?.cause).toMatchObject({ kind: 'cut-off', ...change, faults: [{ owner: 'ann' }] });
  expect(answer?.proofs[0]).toMatchObject({ kind: 'fault', node: 'n1' });
});

test('a partition is named by its groups, also where they do not touch the old leader', () => {
  const story = succession((one) => {
    for (const [at, pair] of ['n1 n2', 'n1 n3', 'n4 n2', 'n4 n3'].entries()) {
      const [node = '', peer] = pair.split(' ');
      one.happens(6_000 - at, node, 'fault-injected', { ...injected, id: pair, peer });
    }
  });
  expect(say(causes, ask(story)!.cause)).toContain('between n1, n4 and n2, n3');
});

test.each([
  ['healed', (one: Story) => one.happens(5_000, 'n1', 'fault-healed', { id: 'f1' })],
  ['gone with its process', (one: Story) => one.happens(5_000, 'n1', 'started', {})],
])('a fault that was %s before is no reason', (_, ended) => {
  const story = succession((one) => {
    one.happens(6_000, 'n1', 'fault-injected', injected);
    ended(one);
  });
  expect(ask(story)?.cause.kind).toBe('silence');
});

test('the reason why a leader stepped down is the cause, unless it only saw a higher term', () => {
  const stepping = (reason: string) => (one: Story) =>
    one.happens(3_300, 'n1', 'stepped-down', { term: 3, reason });
  expect(ask(succession(stepping('lost-quorum')))?.cause).toMatchObject({
    kind: 'stepped-down',
    reason: 'lost-quorum',
  });
  expect(ask(succession(stepping('higher-term')))?.cause.kind).toBe('silence');
});

test('a leader that stalled for longer than an election timeout is the cause', () => {
  const still = sample();
  const loop = { p50: 1, p99: 900 };
  const story = succession((one) =>
    one.measures(3_500, 'n1', { ...still, process: { ...still.process, loop } }),
  );
  expect(ask(story)?.cause).toEqual({ kind: 'loop-stall', ...change, ms: 900 });
});

test('without another cause, the answer is a closed connection or missing heartbeats', () => {
  const closed = succession(() => undefined, { cause: 'disconnected' });
  expect(ask(closed)?.cause.kind).toBe('connection-closed');
  expect(ask(succession(() => undefined))?.cause).toEqual({
    kind: 'silence',
    ...change,
    electionMs: [500, 1000],
  });
});
