import { Random } from '@quorate/raft-sim/parts';
import { describe, expect, test } from 'vitest';
import { isDeep } from '../../../../tools/vitest/properties.js';
import { replayed } from '../../test/replayed.js';
import { findLesson } from '../lessons/catalogue.js';
import { linkQuery, readLink } from '../links/link.js';
import type { Run } from '../cluster/run.js';
import { type Board, firstDifference, maxMoves, type Move } from './board.js';
import { findPuzzle, puzzles } from './catalogue.js';
import { PuzzleSimulation } from './puzzle-simulation.js';
import { moves } from './puzzle.js';

function momentOf(id: string, played: readonly Move[], hasRule = false) {
  const puzzle = { id, moves: played, hasRule };
  return { seed: 0, fault: null, job: null, actions: [], until: 0, puzzle };
}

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

describe.each(puzzles)('the puzzle $id', ({ id, solution, lesson, isWon: judge }) => {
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
  'lose-a-write': 'n2 refuses to vote for n3: its own log is newer.',
  'read-an-old-value':
    'A client asks n1 for the value. n1 waits until a majority confirms that it still leads.',
  'the-missing-rule': 'n3 refuses to vote for n2: it has already voted in this term.',
};

describe.each(puzzles.filter(({ without }) => without))('$id with its rule', ({ id, solution }) => {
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
});

test('no random moves let both leaders commit', async () => {
  for (let seed = 1; seed <= (isDeep ? 20 : 2); seed++) {
    const { calls } = boardOf(await randomRun('both-commit', seed, false));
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
    'lose-a-write',
    moves('write n1, n1>n2, n2>n1, crash n1, crash n2'),
  );
  expect(board).toMatchObject({ isWon: false, count: 5 });
});

test('moves stop at the first one that the puzzle does not offer', async () => {
  const board = await boardAfter('two-of-five-down', moves('timer n3, restart n1, timer n4'));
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
  const run = await replayed(momentOf('two-leaders', []));
  const path = '/api/nodes/n1/kill';
  await run.answer({ node: null, method: 'POST', path, headers: {}, body: null });
  expect(run.machines.map(({ node }) => node !== null)).toEqual([true, true, true]);
});
