import { describe, expect, test } from 'vitest';
import type { NodeId } from '../../src/core/entry.js';
import { type Network, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** The entries of `leader` no longer reach these peers. Its transport notices the silence, and connects again. */
function stall(net: Network, peers: readonly NodeId[], leader = 'S1'): void {
  for (const to of peers) net.lose({ from: leader, to, type: 'append-request' });
  net.propose(leader, 'large');
  net.elapse(5000);
  reconnect(net, peers, leader);
}

function reconnect(net: Network, peers: readonly NodeId[], leader = 'S1'): void {
  for (const peer of peers) {
    for (const connected of [false, true]) {
      net.step(leader, { type: 'connection-changed', peer, connected });
    }
  }
}

function fillDisk(net: Network, id: NodeId): void {
  net.slowDisk(id);
  net.propose('S1', 'fills');
  net.settle();
  net.failWrite(id);
}

const leaderOf = (net: Network) => net.ids.find((id) => net.status(id).role === 'leader') ?? 'none';

function expectCommit(net: Network, at: NodeId): void {
  net.propose(leaderOf(net), 'next');
  net.elapse(200);
  expect(net.applied(at)).toContain('next');
}

function expectReadsAtS1(net: Network): void {
  for (let round = 0; round < 50; round++) {
    net.elapse(210);
    const reads = ['S1', 'S2']
      .filter((id) => net.ids.includes(id))
      .map((id) => [id, net.read(id)] as const);
    net.settle();
    for (const [id, read] of reads) {
      expect(net.answer(id, read)).toMatchObject({ type: 'readable' });
    }
  }
  expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2 });
}

describe('a leader whose entries reach no quorum is replaced', () => {
  test.each([false, true])('within two election timeouts, with lease reads: %s', (leaseReads) => {
    const net = withLeader({ leaseReads });
    stall(net, ['S2', 'S3']);
    net.elapse(2000);
    expect(net.events('S1', 'replication-stalled')).toMatchObject([{ peers: ['S2', 'S3'] }]);
    expect(net.events('S2', 'election-timeout')).toMatchObject([{ cause: 'stalled' }]);
    expectCommit(net, 'S3');
  });

  test('if its connections cannot be opened again', () => {
    const net = withLeader();
    net.lose({ from: 'S1', type: 'append-request' });
    for (const peer of ['S2', 'S3']) {
      net.step('S1', { type: 'connection-changed', peer, connected: false });
    }
    net.propose('S1', 'large');
    net.elapse(3000);
    expectCommit(net, 'S3');
  });

  test('if it hears nothing from one follower, and the other receives no entries', () => {
    const net = withLeader();
    net.cut('S1', 'S3');
    stall(net, ['S2']);
    net.elapse(2000);
    expectCommit(net, 'S3');
  });

  test('if the new quorum needs a follower that still receives its entries', () => {
    const net = withLeader({ members: five });
    net.crash('S5');
    stall(net, ['S3', 'S4', 'S5']);
    net.elapse(2000);
    expectCommit(net, 'S3');
  });

  test('if it reaches a quorum only with a follower whose disk is full', () => {
    const net = withLeader({ members: five });
    fillDisk(net, 'S5');
    stall(net, ['S3', 'S4']);
    net.elapse(2000);
    expectCommit(net, 'S3');
  });

  test('although reads cause heartbeats during the pre-vote', () => {
    const net = withLeader();
    stall(net, ['S2', 'S3']);
    while (net.status('S2').role === 'follower' && net.now < 10_000) {
      net.now += 10;
      net.read('S1');
      net.settle();
      net.tick('S2');
    }
    const requests = net.take({ type: 'vote-request' });
    net.read('S1');
    net.settle();
    for (const request of requests) net.hand(request);
    net.settle();
    expect(leaderOf(net)).toBe('S2');
  });

  test('and does not win the next election with its longer log', () => {
    const net = withLeader();
    stall(net, ['S2', 'S3']);
    net.lose({ from: 'S2', type: 'append-request' });
    while (leaderOf(net) !== 'S2' && net.now < 10_000) net.elapse(10);
    net.elapse(100);
    net.crash('S2');
    net.restart('S2');
    net.elapse(1500);
    expect(['S2', 'S3']).toContain(leaderOf(net));
    expect(net.events('S1', 'election-won')).toMatchObject([{ term: 2 }]);
  });

  test('only after its lease has ended', () => {
    const net = withLeader({ leaseReads: true });
    stall(net, ['S2', 'S3']);
    while (net.status('S2').term === 2 && net.now < 10_000) {
      net.now += 10;
      for (const id of net.ids) net.tick(id);
      net.deliver();
    }
    expect(net.status('S1').role).toBe('leader');
    expect(net.answer('S1', net.leaseRead('S1'))).toBeUndefined();
  });
});

describe('a leader stays, and reads continue', () => {
  test('while its entries are slow, and no connection closes', () => {
    const net = withLeader();
    net.lose({ from: 'S1', type: 'append-request' });
    net.propose('S1', 'large');
    reconnect(net, ['S2', 'S3']);
    expectReadsAtS1(net);
    net.heal();
    net.elapse(300);
    expect(net.applied('S3')).toEqual(['large']);
  });

  test('while one follower is dead, and the other has a slow disk', () => {
    const net = withLeader();
    net.crash('S3');
    net.step('S1', { type: 'connection-changed', peer: 'S3', connected: false });
    net.slowDisk('S2');
    net.propose('S1', 'slow');
    expectReadsAtS1(net);
    expect(net.events('S1', 'replication-stalled')).toEqual([]);
  });

  test('if its entries arrive again before the election', () => {
    const net = withLeader();
    stall(net, ['S2', 'S3']);
    net.elapse(100);
    net.heal();
    expectReadsAtS1(net);
  });

  test('if the disks of both followers are full', () => {
    const net = withLeader();
    for (const id of ['S2', 'S3']) fillDisk(net, id);
    expectReadsAtS1(net);
  });

  test('if one follower has a full disk, and the other is dead', () => {
    const net = withLeader();
    net.crash('S3');
    net.step('S1', { type: 'connection-changed', peer: 'S3', connected: false });
    fillDisk(net, 'S2');
    expectReadsAtS1(net);
  });

  test('if one follower has a full disk, and the other receives no entries', () => {
    const net = withLeader();
    fillDisk(net, 'S3');
    stall(net, ['S2']);
    expectReadsAtS1(net);
  });

  test.each([true, false])(
    'if its followers cannot reach each other, with PreVote: %s',
    (preVote) => {
      const net = withLeader({ elections: { S2: { preVote }, S3: { preVote } } });
      net.cut('S2', 'S3');
      stall(net, ['S2', 'S3']);
      expectReadsAtS1(net);
    },
  );

  test('if its followers have priority 0', () => {
    const net = withLeader({ elections: { S2: { priority: 0 }, S3: { priority: 0 } } });
    stall(net, ['S2', 'S3']);
    expectReadsAtS1(net);
  });

  test('in a cluster of two voters', () => {
    const net = withLeader({ members: ['S1', 'S2'] });
    stall(net, ['S2']);
    expectReadsAtS1(net);
  });

  test('as the only voter, whose learner receives no entries', () => {
    const net = withLeader({ members: ['S1', member('S2', 'learner')] });
    net.slowDisk('S1');
    stall(net, ['S2']);
    expectReadsAtS1(net);
  });
});

test('a follower forgets a stalled leader that has become silent', () => {
  const net = withLeader({ members: ['S1', 'S2'] });
  stall(net, ['S2']);
  net.elapse(200);
  net.crash('S1');
  net.elapse(2000);
  expect(net.status('S2').leader).toBeNull();
});

describe('a pause of the leader’s own process', () => {
  test.each([0, 5000])(
    'is not blamed on its followers, if an entry has waited %i ms',
    (waitedMs) => {
      const net = withLeader();
      for (const id of ['S2', 'S3']) net.slowDisk(id);
      net.propose('S1', 'waits');
      net.elapse(waitedMs);
      net.now += 1500;
      net.read('S1');
      net.propose('S1', 'next');
      expect(net.events('S1', 'replication-stalled')).toEqual([]);
    },
  );

  test('delays the detection of a stall only by a bounded time, even if every step is late', () => {
    const net = withLeader();
    for (const id of ['S2', 'S3']) fillDisk(net, id);
    for (let step = 0; step < 10; step++) {
      net.now += 400;
      net.tick('S1');
      net.deliver({ type: 'heartbeat' });
      net.deliver({ type: 'heartbeat-response' });
    }
    expect(net.events('S1', 'replication-stalled')).toHaveLength(1);
  });
});

test('slow disks after an earlier interruption raise no stall', () => {
  const net = withLeader();
  stall(net, ['S2', 'S3']);
  net.heal();
  net.elapse(2000);
  expect(net.status('S1')).toMatchObject({ role: 'leader', term: 2, commitIndex: 3 });
  expect(net.events('S1', 'replication-stalled')).toHaveLength(1);
  net.slowDisk('S2');
  net.slowDisk('S3');
  net.propose('S1', 'slow');
  net.elapse(3000);
  expect(net.events('S1', 'replication-stalled')).toHaveLength(1);
});
