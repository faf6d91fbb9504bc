import { expect, test } from 'vitest';
import type { Run } from '../checker/run.js';
import { onBoard } from '../../../test/lab-runs.js';

const election: Run = {
  version: 1,
  decisions: ['grantVote'],
  logs: [[1], [1, 2, 2], [1]],
  batchSize: 64,
  moves: ['timer n1', 'copy n1>n3', 'n1>n3'],
  answers: [[0, false]],
  reliableFrom: null,
};

test('each step has the calls of its move, and a story that gives no reason for an answer', async () => {
  const { playback } = (await onBoard(election)).board;
  const request = '“Term 3: vote for me? My last entry is 1, of term 1” from n1';
  expect(playback).toMatchObject({
    damage: null,
    steps: [
      { calls: [], waiting: [] },
      { story: 'The election timer of n1 expires. n1 is now a candidate in term 3.', calls: [] },
      {
        story: `n3 gets a copy of ${request}. n1 sent it in step 1. n3 is now a follower in term 3. n3 replies “Term 3: no, vote denied”.`,
        calls: [{ node: 'n3', answer: false, expected: true }],
      },
      {
        story: `n3 gets ${request}. n1 sent it in step 1. n3 replies “Term 3: yes, I vote for you”.`,
        calls: [{ node: 'n3', answer: true, differs: false }],
      },
    ],
  });
});

test('the story says when an overtaken message was sent, and how many entries a message carries', async () => {
  const moves = ['timer n1', 'timer n1', 'n1>n3#2', 'n1>n3'];
  const { playback } = (await onBoard({ ...election, moves, answers: [], batchSize: 2 })).board;
  const stories = typeof playback === 'object' ? playback.steps.map(({ story }) => story) : [];
  expect(stories[0]).toContain('A message carries at most 2 entries.');
  expect(stories[3]).not.toContain('sent it');
  expect(stories[4]).toContain('It is old: n1 sent it in step 1, and a later message');
});

test.each([
  null,
  '<b>text</b>',
  { ...election, version: 2 },
  { ...election, logs: [[1]] },
  { ...election, moves: ['all'] },
  { ...election, moves: ['n1>n2'] },
  { ...election, moves: ['timer n5'] },
  { ...election, moves: ['write n1'] },
  { ...election, answers: [[0, 7]] },
])('a damaged or impossible run is reported as unplayable: %j', async (run) => {
  expect((await onBoard(run)).board.playback).toBe('unplayable');
});
