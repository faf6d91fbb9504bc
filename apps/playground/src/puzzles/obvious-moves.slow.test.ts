import { Random } from '@quorate/raft-sim/parts';
import { isDeep } from '@quorate/test-kit/properties';
import { expect, test } from 'vitest';
import { momentOf, withVariants } from '../../test/puzzles.js';
import { replayed } from '../../test/replayed.js';
import type { Move } from './board.js';
import { puzzles } from './catalogue.js';

/** How many buttons of nodes the search presses. Each more takes about ten times as long. */
const depth = 2;

/** A crash is not obvious: like Drop, it chooses messages that never arrive. */
const isObvious = (move: Move) => /^(timer|heartbeat|write|read|restart) /.test(move);

/** Tries each order of obvious buttons, with each number of “Deliver all” after each button. Returns moves that win. */
async function obviousWin(id: string, presses: number, start: Move[] = []): Promise<Move[] | null> {
  const run = await replayed(momentOf(id, start));
  for (const played = [...start]; ; played.push('all')) {
    const { isWon, possible } = run.board ?? expect.unreachable();
    if (isWon) return played;
    for (const button of presses > 0 ? possible.filter(isObvious) : []) {
      const win = await obviousWin(id, presses - 1, [...played, button]);
      if (win !== null) return win;
    }
    if (!possible.includes('all')) return null;
    await run.play?.(['all']).next();
  }
}

test.each(withVariants(puzzles.slice(3)))(
  `$id is not won by up to ${depth} obvious buttons and any number of “Deliver all”`,
  async ({ id }) => expect(await obviousWin(id, depth)).toBeNull(),
  300_000,
);

test('the search wins a puzzle that needs no message to be held back', async () => {
  expect(await obviousWin('make-n3-leader', depth)).not.toBeNull();
});

test.each(withVariants(puzzles.slice(3)))(
  '$id is not won by 20 random obvious moves',
  async ({ id }) => {
    for (let seed = 1; seed <= (isDeep ? 20 : 2); seed++) {
      const random = new Random(seed);
      const run = await replayed(momentOf(id, []));
      while (run.board && run.board.turns.length < 20 && run.board.possible.length > 0) {
        const { possible } = run.board;
        const delivers = possible.includes('all') && random.chance(0.6);
        await run.play?.([delivers ? 'all' : random.pick(possible.filter(isObvious))]).next();
      }
      expect(run.board?.isWon, `seed ${seed}`).toBe(false);
    }
  },
);
