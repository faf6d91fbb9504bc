import { Random } from '@quorate/raft-sim/parts';
import { isDeep } from '@quorate/test-kit/properties';
import { describe, expect, test } from 'vitest';
import { momentOf, withVariants } from '../../test/puzzles.js';
import { replayed } from '../../test/replayed.js';
import { course, findLesson } from '../lessons/catalogue.js';
import { linkQuery, readLink } from '../links/link.js';
import type { Run } from '../cluster/run.js';
import { type Board, firstDifference, maxMoves, type Move } from './board.js';
import { drawId, findPuzzle, puzzles } from './catalogue.js';
import { PuzzleSimulation } from './puzzle-simulation.js';
import { moves } from './puzzle.js';

const boardOf = ({ board }: Run): Board => board ?? expect.unreachable();

async function boardAfter(id: string, played: readonly Move[], hasRule = false): Promise<Board> {
  return boardOf(await replayed(momentOf(id, played, hasRule)));
}

/** Mixes random moves into a solution, so that they get near the goal, and then continues at random. */
async function randomRun(id: string, seed: number, hasRule: boolean): Promise<Run> {
  const random = new Random(seed);
  const rest = [...(findPuzzle(id)?.solution ?? [])];
  const run = await replayed(momentOf(id, [], hasRule));
  while (boardOf(run).count < 30 && !boardOf(run).isWon) {
    const { possible, messages } = boardOf(run);
    const delivers = messages.length > 0 && random.chance(0.6);
    const planned = random.chance(0.85) ? rest.shift() : undefined;
    const move = planned ?? (delivers ? random.pick(messages).move : random.pick(possible));
    await run.play?.([move]).next();
  }
  return run;
}

describe.each(withVariants(puzzles))('the puzzle $id', ({ id, solution, lesson, isWon: judge }) => {
  test('is won by the last move of its solution, and answers each move with sentences', async () => {
    const { isWon, count, turns } = await boardAfter(id, solution);
    expect({ isWon, count }).toEqual({ isWon: true, count: solution.length });
    expect(turns.map(({ move }) => move)).toEqual(solution);
    for (const { story } of turns) expect(story).toMatch(/^(?!.*undefined).+\.$/);
  });

  test('is not won by doing nothing, and starts without a waiting message', async () => {
    const run = await replayed(momentOf(id, []));
    await run.runUntil(Infinity);
    expect(run.board).toMatchObject({ isWon: false, count: 0, messages: [] });
    expect(run instanceof PuzzleSimulation ? judge(run) : null).toBe(false);
  });

  test('has a link that replays its moves', async () => {
    const link = await readLink(new URLSearchParams(await linkQuery(momentOf(id, solution))));
    const run = link.type === 'exact' ? await replayed(link.moment) : expect.unreachable();
    expect(run.board).toMatchObject({ isWon: true, count: solution.length });
  });

  test('names a lesson that exists', () => {
    expect(findLesson(lesson)).toBeDefined();
  });
});

/** What the nodes do with the rule, at the move at which it decides. */
const decisions: Readonly<Record<string, string>> = {
  'lose-a-write-unnoticed': 'n2 denies its vote to n3: its own log is newer.',
  'read-at-the-old-leader':
    'A client asks n1 for the value. n1 waits until a majority confirms that it still leads.',
  'find-the-rule.0': 'n3 denies its vote to n2: it has already voted in this term.',
  'find-the-rule.1':
    'A client asks n1 for the value. n1 waits until a majority confirms that it still leads.',
  'find-the-rule.2': 'n1 sees a higher term, and stops leading.',
  'find-the-rule.3':
    'n1 hears that n3 has the entries up to 2. That commits nothing new: entry 2 is from an old term, and a leader counts copies only for entries of its own term. n1 sends n3 entry 3.',
};

describe.each(withVariants(puzzles).filter(({ without }) => without))(
  '$id with its rule',
  ({ id, solution }) => {
    test('is not won by the solution, which first differs where the rule decides', async () => {
      const { turns, isWon } = await boardAfter(id, solution, true);
      const position = firstDifference(turns, (await boardAfter(id, solution)).turns);
      expect(isWon).toBe(false);
      expect(turns[position ?? -1]?.story).toBe(decisions[id]);
    });

    test('is not won by random moves, of which some win without the rule', async () => {
      const seeds = Array.from({ length: isDeep ? 60 : 4 }, (_, at) => at + 1);
      let winsWithoutRule = false;
      for (const seed of seeds) {
        const run = await randomRun(id, seed, true);
        expect([boardOf(run).isWon, run.violations], `seed ${seed}`).toEqual([false, []]);
        winsWithoutRule ||= boardOf(await randomRun(id, seed, false)).isWon;
      }
      expect(winsWithoutRule).toBe(true);
    }, 300_000);
  },
);

test('no random moves let both leaders commit', async () => {
  for (let seed = 1; seed <= (isDeep ? 20 : 2); seed++) {
    const { calls } = boardOf(await randomRun('old-and-new-leader', seed, false));
    expect(calls).not.toContainEqual(expect.objectContaining({ node: 'n1', state: 'confirmed' }));
  }
});

test('a link that was handed in earlier still wins', async () => {
  const replay =
    'H4sIAAAAAAACA3VQywqDMBD8FRmvKTTm0JKDH9Fr8RDq2gZilDwsKP57kxb6AHvanccyzC7wRC3knqFT0QRIG41hUJegB-shzw1DtEGbp2eM82wIcoFOR-j0NTraHcHQDxNlO-5OByosT1zQPbnCirRaUdsqz6p-Yf7BX1a-If3FaYpSbOSUP0lvpnXDWGTIN-RU86b8KeZ2nTKeVoaJnE9fSEUPWB9lQKReKgEAAA';
  const link = await readLink(new URLSearchParams({ replay }));
  const run = 'moment' in link ? await replayed(link.moment) : expect.unreachable();
  expect(run.board).toMatchObject({ isWon: true, count: 20 });
});

test('“all” delivers only the messages that wait, and counts each of them', async () => {
  const { count, messages } = await boardAfter('make-n3-leader', moves('timer n3, all'));
  expect(count).toBe(3);
  expect(messages.map(({ move }) => move)).toEqual(['n1>n3', 'n2>n3']);
});

test('a write that reaches all nodes leaves no message behind, and does not leave n3 out', async () => {
  const board = await boardAfter('commit-without-n3', moves('write n1, all, all'));
  expect(board).toMatchObject({ isWon: false, messages: [], calls: [{ state: 'confirmed' }] });
});

test('after a heartbeat, a leader sends a dropped entry again', async () => {
  const lost = moves('write n1, drop n1>n2, drop n1>n3, heartbeat n1, drop n1>n3');
  const board = await boardAfter('commit-without-n3', [...lost, ...Array<Move>(6).fill('all')]);
  expect(board.isWon).toBe(true);
});

test('a crash does not count as overwriting the copy on its disk', async () => {
  const board = await boardAfter(
    'lose-a-write-unnoticed',
    moves('write n1, n1>n2, n2>n1, crash n1, crash n2'),
  );
  expect(board).toMatchObject({ isWon: false, count: 5 });
});

test('moves stop at the first one that the puzzle does not offer', async () => {
  const board = await boardAfter('catch-up-and-win', moves('timer n3, restart n1, timer n2'));
  expect(board.turns.map(({ move }) => move)).toEqual(['timer n3']);
});

test('no move is possible after the limit', async () => {
  const board = await boardAfter(
    'make-n3-leader',
    Array.from({ length: maxMoves }, () => moves('timer n1, drop n1>n2, drop n1>n3')).flat(),
  );
  expect(board).toMatchObject({ count: maxMoves, possible: [] });
});

test('a request of the page cannot change a puzzle', async () => {
  const run = await replayed(momentOf('old-and-new-leader', []));
  const path = '/api/nodes/n1/kill';
  await run.answer({ node: null, method: 'POST', path, headers: {}, body: null });
  expect(run.machines.map(({ node }) => node !== null)).toEqual([true, true, true]);
});

/** The words that show a rule at work, and the lesson that teaches the rule. */
const lessonsOfRules = {
  'acknowledges “': 'commit-a-write',
  'its own log is newer': 'why-nothing-is-lost',
  'sees a higher term': 'cut-off',
  'deletes its log': 'an-entry-is-removed',
  'from an old term': 'an-entry-of-an-old-term',
  'ignores candidates': 'pre-vote',
  'responds to the read': 'stale-read',
};

test.each(withVariants(puzzles))('$id needs no rule of a later lesson', async (puzzle) => {
  const { turns } = await boardAfter(puzzle.id, puzzle.solution);
  const later = course.slice(course.findIndex(({ id }) => id === puzzle.lesson) + 1);
  const early = Object.entries(lessonsOfRules).filter(
    ([words, lesson]) =>
      later.some(({ id }) => id === lesson) && turns.some(({ story }) => story.includes(words)),
  );
  expect(early).toEqual([]);
});

test('a write whose leader crashes is unanswered, and can still commit', async () => {
  const played = moves('write n1, n1>n2, crash n1, timer n2, all, all, all, all, all, all');
  const { calls, turns } = await boardAfter('lose-a-write-unnoticed', played);
  expect(calls).toMatchObject([{ state: 'unanswered' }]);
  expect(turns[2]?.story).toContain('may still commit');
  expect(turns.at(-1)?.story).toBe('n2 commits up to entry 4.');
});

test('a write is called overwritten only after another entry is committed in its place', async () => {
  const deleted = moves('timer n2, write n1, all, all, all, all');
  expect((await boardAfter('figure-8', deleted)).calls).toMatchObject([{ state: 'waiting' }]);
  const { calls } = await boardAfter('figure-8', [...deleted, 'heartbeat n2', 'all']);
  expect(calls).toMatchObject([{ state: 'overwritten' }]);
});

test('a request for a vote names the last entry of the candidate', async () => {
  const { messages } = await boardAfter('elect-the-straggler', ['timer n2']);
  expect(messages[0]?.label).toBe('Term 3: vote for me? My last entry is 3, of term 2');
});

test.each([
  ['entry 3 is already committed', 'figure-8', 'write n1, all, n2>n1, n3>n1'],
  ['no majority for entry 3 yet', 'two-of-five-down', 'timer n3, all, all, all, n4>n3'],
  ['it no longer leads term 2', 'figure-8', 'write n1, timer n3, all, n3>n1, n2>n1'],
  [
    'entry 3 is from an old term',
    'figure-8',
    'write n1, n1>n2, crash n1, timer n2, all, all, all, all, all, all',
  ],
  [
    'n1 is not sure that n2 has entry 3, so it asks',
    'figure-8',
    'write n1, drop n1>n2, heartbeat n1, n1>n2, n2>n1',
  ],
])('a move gives its reason: %s', async (reason, id, played) => {
  expect((await boardAfter(id, moves(played))).turns.at(-1)?.story).toContain(reason);
});

test('a write is also lost unnoticed if its leader has crashed', async () => {
  const played = moves('write n1, n1>n2, n2>n1, crash n1, timer n3, all, all, all');
  expect((await boardAfter('lose-a-write-unnoticed', played)).isWon).toBe(true);
});

test('the last puzzle draws each of four rules, and an id keeps the rule that it has drawn', () => {
  const last = puzzles.at(-1) ?? expect.unreachable();
  const drawn = Array.from({ length: 200 }, () => findPuzzle(drawId(last)) ?? last);
  expect(new Set(drawn.map(({ without }) => without?.fault)).size).toBe(4);
  expect(drawn.map(drawId)).toEqual(drawn.map(({ id }) => id));
  for (const id of ['find-the-rule.x', 'find-the-rule.-1', 'figure-8.1']) {
    expect(findPuzzle(id)).toBeUndefined();
  }
});

test('an ordinary election and write look the same, whichever rule is missing', async () => {
  const played = moves('timer n1, all, all, all, all, write n1, all, all, heartbeat n1, all, all');
  const correct = await boardAfter('find-the-rule.0', played, true);
  for (const { id } of withVariants(puzzles.slice(-1))) {
    expect(await boardAfter(id, played), id).toEqual(correct);
  }
});
