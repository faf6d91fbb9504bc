import { expect, test } from 'vitest';
import { blank, fault, killed, process, status } from '../../../../test/fixtures.js';
import { sample } from '../../../../test/heard.js';
import { Story } from '../../../../test/story.js';
import type { Explanation } from './answer.js';
import { explainWhy } from './explain.js';

const leaderless = { leader: null, votedFor: null, leaderContactMs: null } as const;
const without = (id: string, changes = {}) => status(id, { ...leaderless, ...changes });

function ask(story: Story): readonly Explanation[] {
  return explainWhy({ kind: 'no-leader' }, story.history, story.view);
}

const kinds = (answers: readonly Explanation[]) => answers.map(({ cause }) => cause.kind);
const one = (answers: readonly Explanation[], kind: string) =>
  answers.find(({ cause }) => cause.kind === kind);

/** No node leads, and all three are up. */
const headless = () => new Story(without('n1'), without('n2'), without('n3'));

test('the first answer is the headline of the verdict', () => {
  const story = new Story();
  expect(ask(story)[0]?.cause).toEqual({ kind: 'headline', headline: story.view.verdict.headline });
  expect(one(ask(story), 'tolerates')?.cause).toMatchObject({ failures: 1 });
});

test('each missing voter has its process event as evidence, and an action that brings it back', () => {
  const story = headless()
    .process(3_000, process('n2', killed))
    .process(2_000, process('n3', { state: 'paused' }));
  expect(ask(story).slice(1, 3)).toMatchObject([
    { proofs: [{ node: 'n2', what: 'killed' }], remedies: ['start:n2'] },
    { proofs: [{ node: 'n3', what: 'paused' }], remedies: ['resume:n3'] },
  ]);
});

test('the injected faults of a partition are its evidence, and healing them is suggested', () => {
  const story = new Story(
    without('n1', { faults: [fault(), fault({ id: 'f2', peer: 'n3', direction: 'both' })] }),
    without('n2', { faults: [fault({ id: 'f9', peer: 'n3' })] }),
    without('n3'),
  ).happens(4_000, 'n1', 'fault-injected', { id: 'f1' });
  const [answer] = ask(story);
  expect(answer?.remedies).toEqual(['heal:n1/f1', 'heal:n1/f2', 'heal:n2/f9']);
  expect(answer?.proofs[0]).toMatchObject({ kind: 'fault', node: 'n1', t: story.view.at - 4_000 });
});

test('an emptied voter can be joined again, and a full disk has its event as evidence', () => {
  const story = new Story(without('n1'), without('n2', { storageFault: 'full' }), blank('n3'));
  story.happens(900, 'n2', 'storage-fault', { fault: 'full' });
  expect(ask(story).slice(1, 3)).toMatchObject([
    { proofs: [{ node: 'n2' }] },
    { remedies: ['join:n3'] },
  ]);
});

test('two candidates in one term are a split vote until one wins', () => {
  const story = headless()
    .happens(1_500, 'n1', 'election-started', { term: 4, preVote: false })
    .happens(1_490, 'n2', 'election-started', { term: 4, preVote: false });
  expect(one(ask(story), 'split-vote')?.cause).toMatchObject({ candidates: ['n1', 'n2'], term: 4 });
  story.happens(1_400, 'n2', 'role-changed', { role: 'leader', term: 4 });
  expect(kinds(ask(story))).not.toContain('split-vote');
});

test('a single candidate is not a split vote', () => {
  const story = headless().happens(1_500, 'n1', 'election-started', { term: 4, preVote: false });
  expect(kinds(ask(story))).not.toContain('split-vote');
});

test('several terms without a winner are a cause, with their number', () => {
  const story = headless();
  for (const term of [4, 5, 6]) {
    story.happens(4_000 - term * 500, 'n1', 'election-started', { term, preVote: false });
  }
  expect(one(ask(story), 'terms-rising')?.cause).toEqual({
    kind: 'terms-rising',
    from: 4,
    to: 6,
    ms: 2_000,
  });
});

test('refused votes explain whose log was behind, and which voters still had a leader', () => {
  const refused = (refusal: string) => ({ candidate: 'n1', term: 4, preVote: true, refusal });
  const story = headless()
    .happens(810, 'n1', 'election-started', { term: 4, preVote: true })
    .happens(800, 'n2', 'vote-cast', refused('log-behind'))
    .happens(790, 'n3', 'vote-cast', refused('log-behind'))
    .happens(710, 'n1', 'election-started', { term: 4, preVote: true })
    .happens(700, 'n3', 'vote-cast', refused('leader-alive'));
  const answers = ask(story);
  expect(one(answers, 'log-behind')).toMatchObject({
    cause: { candidate: 'n1', refusers: ['n2', 'n3'], term: 4 },
    proofs: [{ node: 'n2' }, { node: 'n3' }],
  });
  expect(one(answers, 'leader-alive')?.cause).toMatchObject({ candidate: 'n1', refusers: ['n3'] });
});

test('a process that stalled for longer than an election timeout is a cause', () => {
  const still = sample();
  const loop = { p50: 1, p99: 800 };
  const story = headless().measures(500, 'n2', { ...still, process: { ...still.process, loop } });
  expect(one(ask(story), 'stalled')?.cause).toMatchObject({ node: 'n2', ms: 800 });
});

test('a fault that breaks no link is listed too', () => {
  const delay = fault({ effect: { type: 'delay', ms: 50 } });
  const story = new Story(without('n1', { faults: [delay] }), without('n2'), without('n3'));
  expect(one(ask(story), 'other-faults')?.remedies).toEqual(['heal:n1/f1']);
});
