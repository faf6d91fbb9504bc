import { expect, test } from 'vitest';
import { replayed } from '../../test/replayed.js';
import { request, visit } from '../../test/sample-runs.js';
import { step } from '../cluster/changes.js';
import { stepSentence } from './step-sentence.js';

test('each step of a write has a sentence, with the cause before its effects', async () => {
  const run = await replayed({ ...visit(request('n1', 'PUT /kv/a', {})), until: 1_000 });
  const sentences = [];
  while (sentences.length < 20) sentences.push(stepSentence(await step(run)));
  expect(sentences).not.toContain('Only time passes.');
  expect(sentences).toEqual(
    expect.arrayContaining([
      'n2 receives AppendEntries from n1 and appends up to entry 3.',
      'n2 has its log on disk up to entry 3 and sends an AppendEntries reply to n1.',
      'n1 sends a heartbeat to n2 and n3.',
    ]),
  );
});

test('a step tells a pre-vote from a vote, in both directions', async () => {
  const run = await replayed({ ...visit(request(null, 'POST /api/nodes/n1/kill')), until: 1_000 });
  let story = '';
  while (!story.includes('the leader')) story += stepSentence(await step(run));
  const votes = story.match(/(sends|receives) (a )?RequestVote( \(pre-vote\))?( reply)?/g);
  expect([...new Set(votes)]).toEqual([
    'sends RequestVote (pre-vote)',
    'receives RequestVote (pre-vote)',
    'sends a RequestVote (pre-vote) reply',
    'receives a RequestVote (pre-vote) reply',
    'sends RequestVote',
    'receives RequestVote',
    'sends a RequestVote reply',
    'receives a RequestVote reply',
  ]);
});

test('a step ends although all nodes are down', async () => {
  const kills = ['n1', 'n2', 'n3'].map((id) => request(null, `POST /api/nodes/${id}/kill`));
  const run = await replayed(visit(...kills));
  expect(stepSentence(await step(run))).toBe('Only time passes.');
});
