import { once } from 'node:events';
import { expect, it, onTestFinished } from 'vitest';
import { Child } from './child.js';
import { longestPauseOf } from './longest-pause.js';

it('each question for the longest pause gets its own answer, also after an unread message', async () => {
  const script = `let asked = 0;
    process.on('message', () => process.send(++asked));
    process.send('ready', () => console.log('sent'));`;
  const child = Child.start('meter', process.execPath, ['-e', script], {}, true);
  onTestFinished(() => child.end('SIGKILL'));
  await once(child.process.stdout!, 'data');
  expect([await longestPauseOf(child.process), await longestPauseOf(child.process)]).toEqual([
    1, 2,
  ]);
}, 60_000);
