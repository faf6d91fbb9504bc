import { fc, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import type { Call } from '../routing/call.js';
import { OpenTurns } from './open-turns.js';
import { Turn } from './turn.js';

const name = fc.string({ unit: fc.constantFrom('a', 'b', '\uffff', '😀'), maxLength: 3 });
const step = fc.record({
  name,
  kind: fc.constantFrom('add', 'add', 'end', 'search'),
  pick: fc.nat(),
});

test.prop([fc.array(step, { maxLength: 200, size: 'max' })])(
  'a search finds each open turn after a number, by its prefix or by its age',
  (steps) => {
    const turns = new OpenTurns();
    const open: Turn[] = [];
    for (const [at, { name: text, kind, pick }] of steps.entries()) {
      if (kind === 'add') {
        open.push(new Turn({} as Call, true, at + 1, text));
        turns.add(open.at(-1)!);
      } else if (kind === 'end') {
        for (const turn of open.splice(pick % open.length, 1)) {
          turn.isOver = true;
          turns.countOver();
        }
      } else {
        const since = pick % (at + 1);
        const isWanted = (turn: Turn) => !turn.isOver && turn.number > since;
        const numbers = (found: Turn[]) => new Set(found.filter(isWanted).map((one) => one.number));
        const under = open.filter(({ prefix }) => prefix?.startsWith(text));
        expect(numbers(turns.under(text, since))).toEqual(numbers(under));
        expect(numbers([...turns.after(since)])).toEqual(numbers(open));
      }
    }
  },
);
