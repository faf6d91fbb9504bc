import { describe, expect, test } from 'vitest';
import { heartbeatResponse } from '../cluster/messages.js';
import { Network, withLeader } from '../cluster/network.js';
import { member } from '../cluster/server.js';

const commands = [{ type: 'command', data: Buffer.from('x') }] as const;

describe('thesis §6.4 a linearizable read at the leader', () => {
  test('a read returns the commit index at its start after a majority has confirmed the leader', () => {
    const net = withLeader();
    net.propose('S1', 'x');
    net.settle();
    const read = net.read('S1');
    expect(net.answer('S1', read)).toBeUndefined();
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.answer('S1', read)).toMatchObject({ type: 'readable', index: 3 });
  });

  test('a read appends nothing to the log', () => {
    const net = withLeader();
    net.read('S1');
    net.settle();
    expect(net.log('S1')).toEqual([1, 2]);
  });

  test('in a cluster of five, a read needs the confirmation of two followers', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    const read = net.read('S1');
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.answer('S1', read)).toBeUndefined();
    net.deliver({ to: 'S3' });
    net.deliver({ from: 'S3' });
    expect(net.answer('S1', read)).toMatchObject({ type: 'readable' });
  });

  test('a read is not confirmed by learners', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    net.isolate('S2', 'S3');
    const read = net.read('S1');
    net.settle();
    expect(net.answer('S1', read)).toBeUndefined();
  });

  test('a read on a new leader waits until an entry of its term is committed', () => {
    const net = new Network({ logs: { S1: [1, 1], S2: [1, 1], S3: [1, 1] } });
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    const read = net.read('S1');
    // Heartbeats alone prove that it leads, but not how far its predecessor had committed.
    net.take({ type: 'append-request' });
    net.now += 100;
    net.tick('S1');
    net.deliver({ type: 'heartbeat' });
    net.deliver({ type: 'heartbeat-response' });
    expect(net.answer('S1', read)).toBeUndefined();
    net.elapse(300);
    expect(net.answer('S1', read)).toMatchObject({ type: 'readable', index: 3 });
  });

  test('a deposed leader that does not know about its successor answers no read', () => {
    const net = withLeader();
    net.isolate('S1');
    net.now += 2000;
    net.elect('S2');
    net.propose('S2', 'newer');
    net.settle();
    const read = net.read('S1');
    net.heal();
    net.settle();
    expect(net.answer('S1', read)).toBeUndefined();
    net.elapse(300);
    expect(net.answer('S1', read)).toMatchObject({ refusal: 'leadership-lost' });
  });

  test('one round of heartbeats confirms all reads that started before it', () => {
    const net = withLeader();
    const first = net.read('S1');
    net.take({ to: 'S3' });
    const reads = [net.read('S1'), net.read('S1'), net.read('S1')];
    expect(net.sent()).toHaveLength(1);
    net.deliver({ to: 'S2' });
    net.deliver({ from: 'S2' });
    expect(net.answer('S1', first)).toMatchObject({ type: 'readable' });
    // The three reads started after that round. They share the next one, which begins now.
    expect(net.sent({ to: 'S2' })).toMatchObject([{ type: 'heartbeat', readPosition: 2 }]);
    for (const read of reads) expect(net.answer('S1', read)).toBeUndefined();
    net.settle();
    for (const read of reads) expect(net.answer('S1', read)).toMatchObject({ type: 'readable' });
  });

  test('reads wait at most 10 ms for an unconfirmed round, and then need a confirmation of their own', () => {
    const net = withLeader();
    const first = net.read('S1');
    net.deliver();
    const earlier = net.take();
    const start = net.now;
    net.now += 9;
    const second = net.read('S1');
    expect(net.sent()).toEqual([]);
    net.expire('S1');
    expect(net.now - start).toBe(10);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ type: 'heartbeat', readPosition: 2 }]);
    for (const response of earlier) net.hand(response);
    expect(net.answer('S1', first)).toMatchObject({ type: 'readable' });
    expect(net.answer('S1', second)).toBeUndefined();
    net.settle();
    expect(net.answer('S1', second)).toMatchObject({ type: 'readable' });
  });

  test('a leader without a quorum starts at most eight rounds, and one late confirmation ends them all', () => {
    const net = withLeader();
    const reads = Array.from({ length: 20 }, () => ((net.now += 10), net.read('S1')));
    const heartbeats = net.take({ to: 'S2' });
    expect(heartbeats).toHaveLength(8);
    net.hand(heartbeats[7]!);
    net.deliver({ from: 'S2' });
    expect(reads.filter((read) => net.answer('S1', read))).toEqual(reads.slice(0, 8));
  });

  test('duplicate and delayed heartbeat responses never confirm a later read', () => {
    const net = withLeader();
    net.read('S1');
    net.deliver({ to: 'S2' });
    net.deliver({ to: 'S3' });
    const old = net.take({ to: 'S1' });
    for (const envelope of old) net.hand(envelope);
    net.isolate('S2', 'S3');
    const later = net.read('S1');
    for (const envelope of [...old, ...old]) net.hand(envelope);
    expect(net.answer('S1', later)).toBeUndefined();
  });

  test('heartbeat responses from an earlier term of the same leader confirm no read', () => {
    const net = withLeader();
    for (let i = 0; i < 3; i++) {
      net.read('S1');
      net.settle();
    }
    net.read('S1');
    net.deliver({ to: 'S2' });
    const old = net.take({ from: 'S2', to: 'S1' });
    net.take();
    net.restart('S1');
    net.now += 2000;
    net.elect('S1');
    net.isolate('S2', 'S3');
    const read = net.read('S1');
    for (const envelope of old) net.hand(envelope);
    expect(net.answer('S1', read)).toBeUndefined();
  });

  test('a heartbeat response with a read position that was never sent confirms no read', () => {
    const net = withLeader();
    net.expire('S1');
    const [sent] = net.take({ to: 'S2', type: 'heartbeat' });
    const session = sent?.message.type === 'heartbeat' ? sent.message.session : 0;
    net.isolate('S2', 'S3');
    net.receive('S1', 'S2', heartbeatResponse({ term: 2, session, readPosition: 99 }));
    const read = net.read('S1');
    expect(net.answer('S1', read)).toBeUndefined();
  });

  test('the only server of a cluster answers reads at once', () => {
    const net = withLeader({ members: ['S1'] });
    expect(net.answer('S1', net.read('S1'))).toMatchObject({ type: 'readable', index: 2 });
  });

  test('a lost heartbeat delays a read by one heartbeat', () => {
    const net = withLeader();
    const read = net.read('S1');
    net.take();
    net.elapse(100);
    expect(net.answer('S1', read)).toMatchObject({ type: 'readable' });
  });

  test('a leader refuses reads beyond the limit of waiting reads', () => {
    const net = withLeader({ limits: { maxWaiting: 2 } });
    net.isolate('S1');
    net.read('S1');
    net.read('S1');
    expect(net.answer('S1', net.read('S1'))).toMatchObject({ refusal: 'overloaded' });
  });
});

describe('thesis §6.4 a linearizable read at a follower', () => {
  test('a learner can read through the leader, but does not confirm its own read', () => {
    const net = withLeader({ members: ['S1', 'S2', 'S3', member('S4', 'learner')] });
    const read = net.read('S4');
    net.settle();
    expect(net.answer('S4', read)).toMatchObject({ type: 'readable', index: 2 });
    net.isolate('S2', 'S3');
    const later = net.read('S4');
    net.settle();
    expect(net.answer('S4', later)).toBeUndefined();
  });

  test('a deposed leader does not answer a follower’s read, even with old heartbeat responses', () => {
    const net = withLeader();
    net.read('S1');
    net.deliver({ type: 'heartbeat' });
    const old = net.take({ type: 'heartbeat-response' });
    net.isolate('S1');
    net.now += 2000;
    net.elect('S2');
    net.propose('S2', 'newer');
    net.settle();
    net.heal();
    // S3 still takes S1 for the leader. Then responses arrive that confirmed an earlier read.
    net.receive('S1', 'S3', { type: 'read-request', term: 2, id: 7 });
    for (const envelope of [...old, ...old]) net.hand(envelope);
    expect(net.sent({ from: 'S1', type: 'read-response' })).toEqual([]);
    net.elapse(300);
    expect(net.status('S1').role).toBe('follower');
  });

  test('a new leader answers a follower’s read only after committing an entry of its own term', () => {
    const net = new Network({ logs: { S1: [1, 1], S2: [1, 1], S3: [1, 1] } });
    net.expire('S1');
    while (net.status('S1').role !== 'leader') net.deliver();
    const stale = net.status('S1').commitIndex;
    net.receive('S1', 'S2', { type: 'read-request', term: 2, id: 7 });
    expect(net.sent({ to: 'S2', type: 'read-response' })).toEqual([]);
    net.settle();
    expect(stale).toBe(0);
    expect(net.status('S1').commitIndex).toBe(3);
  });

  test('a follower gets the read index from the leader', () => {
    const net = withLeader();
    net.propose('S1', 'x');
    net.settle();
    const read = net.read('S2');
    net.settle();
    expect(net.answer('S2', read)).toMatchObject({ type: 'readable', index: 3 });
  });

  test('a follower that knows no leader refuses reads', () => {
    const net = new Network();
    expect(net.answer('S2', net.read('S2'))).toMatchObject({ refusal: 'no-leader' });
  });

  test('a follower’s waiting read is refused when the leader steps down', () => {
    const net = withLeader();
    const read = net.read('S2');
    net.deliver({ type: 'read-request' });
    net.take();
    net.receive('S1', 'S3', heartbeatResponse({ term: 5 }));
    net.settle();
    expect(net.answer('S2', read)).toMatchObject({ refusal: 'leadership-lost' });
  });

  test('a follower refuses a forwarded read instead of forwarding it again', () => {
    const net = withLeader();
    net.receive('S3', 'S2', { type: 'read-request', term: 2, id: 7 });
    expect(net.sent({ from: 'S3' })).toMatchObject([{ id: 7, refusal: 'not-leader' }]);
  });
});

describe('§8 client interaction', () => {
  test('a follower forwards commands to the leader and returns their index and term', () => {
    const net = withLeader();
    const request = net.propose('S2', 'x', 'y');
    net.settle();
    expect(net.answer('S2', request)).toMatchObject({ type: 'appended', index: 3, term: 2 });
    expect(net.applied('S2')).toEqual(['x', 'y']);
  });

  test('a follower refuses a command whose caller does not allow forwarding', () => {
    const net = withLeader();
    const input = { type: 'propose', id: 1, commands, forward: false } as const;
    net.step('S2', input);
    expect(net.answer('S2', 1)).toMatchObject({ refusal: 'not-leader' });
  });

  test('a follower refuses a forwarded command instead of forwarding it again', () => {
    const net = withLeader();
    net.receive('S3', 'S2', { type: 'propose-request', term: 2, id: 7, commands });
    expect(net.sent({ from: 'S3' })).toMatchObject([{ id: 7, refusal: 'not-leader' }]);
    expect(net.sent({ to: 'S1' })).toEqual([]);
  });

  test('a leader refuses a command that was forwarded to it in an earlier term', () => {
    const net = withLeader();
    net.propose('S2', 'x');
    const late = net.take({ type: 'propose-request' });
    net.receive('S1', 'S3', heartbeatResponse({ term: 5 }));
    net.now += 2000;
    net.elect('S1');
    for (const envelope of late) net.hand(envelope);
    expect(net.sent({ to: 'S2', type: 'propose-response' })).toMatchObject([
      { refusal: 'leadership-lost' },
    ]);
    expect(net.applied('S1')).toEqual([]);
  });

  test('a refused command is never applied', () => {
    const net = new Network();
    expect(net.answer('S2', net.propose('S2', 'x'))).toMatchObject({ refusal: 'no-leader' });
    net.elect('S1');
    net.elapse(1000);
    for (const id of net.ids) expect(net.applied(id)).toEqual([]);
  });

  test('each committed command is applied once and in order, despite crashes and elections', () => {
    const net = withLeader();
    for (let round = 0; round < 6; round++) {
      const leader = net.ids.find((id) => net.status(id).role === 'leader')!;
      net.propose(leader, `${round}`);
      net.elapse(100);
      net.restart(leader);
      net.elapse(3000);
    }
    for (const id of net.ids) expect(net.applied(id)).toEqual(['0', '1', '2', '3', '4', '5']);
  });
});

test('a follower rejects the forwarded command of an unknown server with `not-leader`', () => {
  const net = withLeader();
  net.addBlank('S4');
  net.receive('S2', 'S4', { type: 'propose-request', term: 2, id: 1, commands });
  expect(net.sent()).toMatchObject([{ refusal: 'not-leader' }]);
});
