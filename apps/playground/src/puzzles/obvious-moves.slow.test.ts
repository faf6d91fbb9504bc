import { expect, test } from 'vitest';
import { isDeep } from '../../../../tools/vitest/properties.js';
import { momentOf, withVariants } from '../../test/puzzles.js';
import { replayed } from '../../test/replayed.js';
import type { Move } from './board.js';
import { puzzles } from './catalogue.js';

/** How many buttons of nodes the search presses. Each more takes about ten times as long. */
const depth = isDeep ? 3 : 2;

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
  1_200_000,
);

test.each(['two-leaders', 'both-commit', 'two-of-five-down', 'lose-a-write', 'read-an-old-value'])(
  'the search wins %s, which needs no message to be held back',
  async (id) => expect(await obviousWin(id, 2)).not.toBeNull(),
);
