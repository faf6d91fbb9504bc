import { describe, expect, test } from 'vitest';
import { type Network, withLeader } from '../cluster/network.js';

/** Makes a read whose messages take `roundTripMs`, and returns the followers that were asked. */
function askedForRead(net: Network, roundTripMs = 0): string[] {
  const read = net.read('S1');
  const followers = ['S2', 'S3', 'S4', 'S5'].filter((to) => net.sent({ to }).length > 0);
  net.now += roundTripMs;
  net.settle();
  expect(net.answer('S1', read)).toMatchObject({ type: 'readable' });
  return followers;
}

describe('thesis §6.4 the messages of a linearizable read', () => {
  test('on a local network, a read costs one heartbeat and its response', () => {
    const net = withLeader();
    expect(askedForRead(net)).toEqual(['S2', 'S3']);
    for (let read = 0; read < 20; read++) expect(askedForRead(net, 0.5)).toEqual(['S2']);
  });

  test('in a cluster of five, a read asks two followers', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    askedForRead(net);
    expect(askedForRead(net)).toEqual(['S2', 'S3']);
  });

  test('between distant nodes, a read asks all followers, and takes the first response', () => {
    const net = withLeader();
    for (let read = 0; read < 5; read++) expect(askedForRead(net, 2)).toEqual(['S2', 'S3']);
  });

  test('a follower that falls silent delays one read by 10 ms, and no later one', () => {
    const net = withLeader();
    askedForRead(net);
    net.isolate('S2');
    const start = net.now;
    const delayed = net.read('S1');
    net.settle();
    expect(net.answer('S1', delayed)).toBeUndefined();
    net.expire('S1');
    net.settle();
    expect(net.answer('S1', delayed)).toMatchObject({ type: 'readable' });
    for (let read = 0; read < 5; read++) expect(askedForRead(net)).toContain('S3');
    expect(net.now - start).toBe(10);
  });

  test('a follower that reads do not ask still gets its regular heartbeats', () => {
    const net = withLeader();
    askedForRead(net);
    const start = net.now;
    for (let read = 0; read < 50; read++) askedForRead(net, 1);
    net.expire('S1');
    expect(net.sent({ to: 'S3' })).toMatchObject([{ type: 'heartbeat' }]);
    expect(net.now - start).toBe(100);
  });
});
