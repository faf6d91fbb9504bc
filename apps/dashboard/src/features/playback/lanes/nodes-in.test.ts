import { expect, test } from 'vitest';
import { leading, three } from '../../../../test/fixtures.js';
import { now } from '../../../../test/observed.js';
import { Story } from '../../../../test/story.js';
import { nodesIn } from './nodes-in.js';

test('a removed node has a lane only in a period before its removal', () => {
  const { history } = new Story().says(50, leading('n1', { members: three.slice(0, 2) }));
  expect(nodesIn(history, { from: 0, to: now })).toEqual(['n1', 'n2']);
  expect(nodesIn(history, { from: 0, to: now - 60 })).toEqual(['n1', 'n2', 'n3']);
});
