import { expect, it } from 'vitest';
import { Traffic } from './meters.js';

it('counts messages by peer and type, and in total', () => {
  const traffic = new Traffic();
  traffic.sent('n2', 'heartbeat');
  traffic.sent('n2', 'heartbeat');
  traffic.sent('n3', 'heartbeat');
  traffic.received('n3', 'heartbeat-response');
  expect(Object.fromEntries(traffic.byPeer())).toEqual({
    n2: { sent: { heartbeat: 2 }, received: {} },
    n3: { sent: { heartbeat: 1 }, received: { 'heartbeat-response': 1 } },
  });
  expect(traffic.total()).toEqual({
    sent: { heartbeat: 3 },
    received: { 'heartbeat-response': 1 },
  });
});

it('counts at most 100 peers individually, but includes all of them in the total', () => {
  const traffic = new Traffic();
  for (let peer = 1; peer <= 150; peer++) traffic.received(`n${peer}`, 'vote-request');
  expect(traffic.byPeer().size).toBe(100);
  expect(traffic.byPeer().has('n150')).toBe(true);
  expect(traffic.total().received).toEqual({ 'vote-request': 150 });
});
