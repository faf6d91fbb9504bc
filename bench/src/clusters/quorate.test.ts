import { expect, it } from 'vitest';
import { startChild } from './cluster.js';
import { longestPauseOf } from './quorate.js';

it('each question for the longest pause gets its own answer, also after an unread message', async () => {
  const script = `let asked = 0;
    process.on('message', () => process.send(++asked));
    process.send('ready', () => console.log('sent'));`;
  await using program = startChild('meter', process.execPath, ['-e', script], {}, true);
  await program.printed('sent');
  expect([await longestPauseOf(program.child), await longestPauseOf(program.child)]).toEqual([
    1, 2,
  ]);
}, 60_000);
