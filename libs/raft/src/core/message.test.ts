import { expect, test } from 'vitest';
import { heartbeat, voteRequest, voteResponse } from '../../test/cluster/messages.js';
import { isResponse } from './message.js';

test('responses are distinguished from requests', () => {
  const messages = [voteRequest({ term: 1 }), heartbeat({ term: 1 }), voteResponse({ term: 1 })];
  expect(messages.map(isResponse)).toEqual([false, false, true]);
});
