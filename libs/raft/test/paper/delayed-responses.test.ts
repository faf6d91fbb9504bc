import { describe, expect, test } from 'vitest';
import type { Message } from '../../src/core/message.js';
import {
  appendRequest,
  heartbeat,
  heartbeatResponse,
  snapshotRequest,
} from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';

const sessionsIn = (messages: readonly Message[]) =>
  messages.flatMap((message) => ('session' in message ? message.session : []));

describe('a request of an older term confirms nothing', () => {
  const inTerm5 = () =>
    new Network({ hardStates: { S2: { term: 5, votedFor: null } }, leaseReads: true });

  test.each([
    heartbeat({ term: 4, session: 7 }),
    appendRequest({ term: 4, session: 7 }),
    snapshotRequest({ term: 4, session: 7 }),
  ])('the response to its $type has the current term, and no session', (request) => {
    const net = inTerm5();
    net.receive('S2', 'S1', request);
    expect(net.sent({ from: 'S2' })).toMatchObject([{ term: 5, session: 0 }]);
  });

  test('the response to its heartbeat confirms no read and promises no lease', () => {
    const net = inTerm5();
    net.receive('S2', 'S1', heartbeat({ term: 4, readPosition: 3, sentAt: 9 }));
    expect(net.sent({ from: 'S2' })).toMatchObject([{ readPosition: 0, sentAt: 0, holdMs: 0 }]);
  });
});

test('a restarted leader serves no read because a follower of 0.6 echoes a session from before the restart', () => {
  const net = withLeader();
  net.elapse(1000);
  net.read('S1');
  const [session = NaN] = sessionsIn(net.sent({ to: 'S2', type: 'heartbeat' }));
  net.take();

  net.restart('S1');
  net.elect('S1');
  const read = net.read('S1');
  net.take();
  const { term } = net.status('S1');
  net.receive('S1', 'S2', heartbeatResponse({ term, session, readPosition: 1 }));
  expect(net.answer('S1', read)).toBeUndefined();

  net.elapse(200);
  expect(net.answer('S1', read)).toMatchObject({ type: 'readable' });
});
