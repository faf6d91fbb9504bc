import { describe, expect, test } from 'vitest';
import {
  appendRequest,
  appendResponse,
  command,
  heartbeat,
  heartbeatResponse,
  snapshotResponse,
  voteRequest,
  voteResponse,
} from '../cluster/messages.js';
import { joining, Network, withLeader } from '../cluster/network.js';

const seen = (net: Network, peer: string) =>
  net.server('S1').core.acknowledged.find(({ nodeId }) => nodeId === peer);

describe('what a server knows about the disks of its peers', () => {
  test.each([
    ['a heartbeat', heartbeat({ term: 5 })],
    ['an append request', appendRequest({ term: 5, commit: 1 })],
    ['an acknowledgement of entries', appendResponse({ term: 5, match: 1 })],
    ['an acknowledgement of a whole snapshot', snapshotResponse({ term: 5, done: true })],
    ['a vote request', voteRequest({ term: 5 })],
    ['a granted vote', voteResponse({ term: 5 })],
  ])('%s proves that its sender has stored the term', (_, message) => {
    const net = new Network();
    net.receive('S1', 'S2', message);
    expect(net.server('S1').core.acknowledged).toEqual([
      { nodeId: 'S2', incarnation: 'S2#1', term: 5, index: 0, entryTerm: 0 },
    ]);
  });

  test.each([
    ['a heartbeat response', heartbeatResponse({ term: 5 })],
    ['a rejection of entries', appendResponse({ term: 5 })],
    ['an acknowledgement of a chunk', snapshotResponse({ term: 5 })],
    ['a pre-vote request', voteRequest({ term: 5, preVote: true })],
    ['a granted pre-vote', voteResponse({ term: 5, preVote: true })],
    ['a rejected vote', voteResponse({ term: 5, refusal: 'log-behind' })],
  ])('%s proves nothing, because it waits for no write', (_, message) => {
    const net = new Network();
    net.receive('S1', 'S2', message);
    expect(seen(net, 'S2')).toBeUndefined();
  });

  test('a message of another incarnation proves nothing', () => {
    const net = new Network();
    net.wipe('S2');
    net.receive('S1', 'S2', heartbeat({ term: 5 }));
    expect(seen(net, 'S2')?.term ?? 0).toBe(0);
  });

  test('a late heartbeat lowers neither the term nor the index', () => {
    const net = new Network();
    net.receive('S1', 'S2', heartbeat({ term: 5, commit: 7 }));
    net.receive('S1', 'S2', heartbeat({ term: 4, commit: 6 }));
    expect(seen(net, 'S2')).toMatchObject({ term: 5, index: 7 });
  });

  test('the entry term never comes from an uncommitted entry', () => {
    const net = withLeader();
    net.receive(
      'S1',
      'S3',
      appendRequest({ term: 3, prevIndex: 2, prevTerm: 2, entries: [command(3, 3)] }),
    );
    net.receive('S1', 'S2', heartbeat({ term: 4, commit: 3 }));
    expect(seen(net, 'S2')).toMatchObject({ index: 3, entryTerm: 2 });
  });

  test('a leader records only entries that are both acknowledged and committed', () => {
    const net = withLeader();
    net.isolate('S3');
    net.slowDisk('S1');
    net.propose('S1', 'x');
    net.settle();
    expect(seen(net, 'S2')?.index).toBe(2);
    net.persist('S1');
    expect([seen(net, 'S2')?.index, seen(net, 'S3')?.index]).toEqual([3, 2]);
  });

  test('the record starts again when a member is added with a new volume', () => {
    const net = withLeader();
    net.wipe('S3');
    net.change('S1', joining('S3', { incarnation: 'S3#2' }));
    expect(seen(net, 'S3')).toMatchObject({ incarnation: 'S3#2', term: 0, index: 0 });
  });
});
