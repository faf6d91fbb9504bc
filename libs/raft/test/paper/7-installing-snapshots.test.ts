import { describe, expect, test } from 'vitest';
import type { Message } from '../../src/core/message.js';
import type { SnapshotInfo } from '../../src/core/snapshot.js';
import { noTrailingEntries, withLaggingFollower } from '../cluster/lagging-follower.js';
import { appendRequest, command, heartbeat, snapshotRequest } from '../cluster/messages.js';
import { joining, Network, roles, withLeader } from '../cluster/network.js';

describe('§7 InstallSnapshot, receiver implementation in figure 13', () => {
  /** S1 follows S2 in term 4. The entries of its log have these terms. */
  function follower(...log: readonly number[]): Network {
    const net = new Network({ logs: { S1: log }, limits: noTrailingEntries });
    net.receive('S1', 'S2', heartbeat({ term: 4 }));
    net.take();
    return net;
  }

  const whole = snapshotRequest({ term: 4 });
  const first = { ...whole, data: whole.data.subarray(0, 4) };
  const second = { ...whole, offset: 4, data: whole.data.subarray(4) };

  test('1. a follower refuses a snapshot chunk with term < currentTerm', () => {
    const net = follower(1);
    net.receive('S1', 'S3', snapshotRequest({ term: 3 }));
    expect(net.sent({ to: 'S3' })).toMatchObject([{ type: 'snapshot-response', term: 4 }]);
    expect(net.status('S1')).toMatchObject({ installing: null, leader: 'S2' });
  });

  test('2., 3., 4. a follower stores snapshot chunks in order and answers with the next offset', () => {
    const net = follower(1);
    net.receive('S1', 'S2', first);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ received: 4, done: false, index: 3 }]);
    expect(net.events('S1', 'snapshot-receiving')).toMatchObject([{ peer: 'S2', index: 3 }]);
    net.receive('S1', 'S2', second);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ received: 4 }, { done: true, index: 3 }]);
  });

  test('3. a follower refuses a snapshot chunk that does not continue the stored part', () => {
    const net = follower(1);
    net.receive('S1', 'S2', second);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ received: 0, done: false }]);
  });

  test('a snapshot transfer continues after a crash of the follower at the stored offset', () => {
    const net = follower(1);
    net.receive('S1', 'S2', first);
    net.restart('S1');
    net.take();
    net.receive('S1', 'S2', first);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ received: 4 }]);
  });

  test('a duplicate snapshot chunk is not stored again while the first is being written', () => {
    const net = follower(1);
    const { core } = net.server('S1');
    const input = { type: 'message', from: 'S2', incarnation: 'S2#1', message: first } as const;
    expect(core.step(0, input).snapshots).toHaveLength(1);
    expect(core.step(0, input).snapshots).toEqual([]);
  });

  test.each([
    ['stores', {}, 4, 1],
    ['drops', {}, 5, 0],
    ['drops', { maxInflight: 1 }, 4, 0],
    ['drops', { maxInflightBytes: 4 }, 4, 0],
  ])(
    'while it writes four bytes, a follower %s with limits %o a chunk at offset %i',
    (_, limits, offset, tasks) => {
      const { core } = new Network({ limits }).server('S1');
      const receive = (message: Message) =>
        core.step(0, { type: 'message', from: 'S2', incarnation: 'S2#1', message });
      receive(first);
      expect(
        receive({ ...whole, offset, data: whole.data.subarray(offset) }).snapshots,
      ).toHaveLength(tasks);
    },
  );

  test('a follower that cannot store a chunk answers only if it has also lost earlier ones', () => {
    const net = follower(1);
    const { core } = net.server('S1');
    const message = { ...whole, data: first.data };
    core.step(0, { type: 'message', from: 'S2', incarnation: 'S2#1', message });
    const { snapshot } = whole;
    expect(core.step(0, { type: 'snapshot-stored', snapshot, received: 0 }).messages).toEqual([]);
    core.step(0, { type: 'message', from: 'S2', incarnation: 'S2#1', message: second });
    const lost = core.step(0, { type: 'snapshot-stored', snapshot, received: 0 });
    expect(lost.messages).toMatchObject([{ message: { received: 0 } }]);
  });

  test('5., 6. a follower whose log contains the snapshot’s last entry keeps the entries after it', () => {
    const net = follower(1, 1, 1, 2, 2);
    net.receive('S1', 'S2', whole);
    expect(net.log('S1')).toEqual([1, 1, 1, 2, 2]);
    expect(net.status('S1')).toMatchObject({ commitIndex: 3, lastIndex: 5 });
    expect(net.sent({ to: 'S2' })).toMatchObject([{ done: true, index: 3 }]);
  });

  test.each([
    ['ends before the snapshot', [1]],
    ['conflicts with the snapshot', [1, 1, 2, 2, 2]],
  ])('7., 8. a follower whose log %s discards the log and restores the snapshot', (_, log) => {
    const net = follower(...log);
    net.receive('S1', 'S2', whole);
    expect(net.log('S1')).toEqual([]);
    expect(net.status('S1')).toMatchObject({ commitIndex: 3, lastIndex: 3, lastTerm: 1 });
    expect(net.applied('S1')).toEqual(['a', 'b']);
    expect(net.events('S1', 'snapshot-installed')).toMatchObject([{ index: 3, term: 1 }]);
    net.receive(
      'S1',
      'S2',
      appendRequest({ term: 4, prevIndex: 3, prevTerm: 1, entries: [command(4, 4)], commit: 4 }),
    );
    expect(net.log('S1')).toEqual([4]);
    expect(net.applied('S1')).toEqual(['a', 'b', '4']);
  });

  test('7. one snapshot is enough to repair a conflicting log (hashicorp/raft#697)', () => {
    const net = withLaggingFollower({ logs: { S3: [1, 1, 1, 1] } });
    net.heal();
    net.elapse(2000);
    expect(net.events('S1', 'snapshot-sending')).toHaveLength(1);
    expect(net.applied('S3')).toEqual(['a', 'b']);
  });

  test('8. a follower adopts the snapshot’s configuration with its index (openraft#1808)', () => {
    const net = follower(1);
    const members = whole.snapshot.configuration.members.slice(0, 2);
    const snapshot: SnapshotInfo = {
      ...whole.snapshot,
      configuration: { index: 2, members, outgoing: null },
    };
    net.receive('S1', 'S2', { ...whole, snapshot });
    expect(net.status('S1').configuration).toEqual({ index: 2, members, outgoing: null });
    expect(net.status('S1').configurationCommitted).toBe(true);
  });

  test('8. installing a snapshot also discards a later configuration of the old log', () => {
    const net = new Network({ limits: noTrailingEntries });
    net.elect('S1');
    net.change('S1', joining('S4'));
    expect(roles(net, 'S1')).toHaveProperty('S4');
    net.take();
    net.receive('S1', 'S2', snapshotRequest({ ...whole, term: 9 }));
    expect(roles(net, 'S1')).not.toHaveProperty('S4');
    expect(net.status('S1').configuration.index).toBe(1);
  });

  test('a follower acknowledges a snapshot only after its new log start is durable', () => {
    const net = follower(1);
    net.slowDisk('S1');
    net.receive('S1', 'S2', whole);
    expect(net.sent({ to: 'S2' })).toEqual([]);
    expect(net.status('S1').durableIndex).toBe(0);
    expect(net.server('S1').writes).toMatchObject([{ base: { index: 3, term: 1 }, commit: 3 }]);
    net.persist('S1');
    expect(net.sent({ to: 'S2' })).toMatchObject([{ done: true }]);
    expect(net.status('S1').durableIndex).toBe(3);
  });

  test('a follower that crashes after installing a snapshot restarts from it without old entries', () => {
    const net = follower(1, 1, 2, 2);
    net.receive('S1', 'S2', whole);
    net.restart('S1');
    expect(net.status('S1')).toMatchObject({ commitIndex: 3, lastIndex: 3, lastTerm: 1 });
    expect(net.applied('S1')).toEqual(['a', 'b']);
  });

  test('a snapshot of entries that are already committed is acknowledged and ignored (etcd#1763)', () => {
    const net = follower(1, 1, 1, 4);
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 4, prevTerm: 4, commit: 4 }));
    net.take();
    net.receive('S1', 'S2', whole);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ done: true, index: 3 }]);
    expect(net.status('S1')).toMatchObject({ commitIndex: 4, lastIndex: 4 });
    expect(net.server('S1').snapshots.latest).toBeNull();
  });

  test('a snapshot that ends in the compacted part of the log is acknowledged and ignored', () => {
    const net = follower(1, 1, 1, 4);
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 4, prevTerm: 4, commit: 4 }));
    net.takeSnapshot('S1');
    net.take();
    net.receive('S1', 'S2', whole);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ done: true, index: 3 }]);
    expect(net.status('S1')).toMatchObject({ commitIndex: 4, snapshotIndex: 4, installing: null });
  });

  test('a snapshot is ignored if its entries are committed while it is being stored', () => {
    const net = follower(1, 1, 1, 4);
    const { core } = net.server('S1');
    const receive = (message: Message) =>
      core.step(0, { type: 'message', from: 'S2', incarnation: 'S2#1', message });
    const snapshot: SnapshotInfo = { ...whole.snapshot, index: 4, term: 5 };
    receive({ ...snapshotRequest({ term: 5 }), snapshot });
    const entries = [command(4, 5), command(5, 5)];
    receive(appendRequest({ term: 5, prevIndex: 3, prevTerm: 1, entries, commit: 5 }));
    const stored = core.step(0, { type: 'snapshot-stored', snapshot, received: snapshot.bytes });
    expect(stored).toMatchObject({ snapshots: [], committed: [], write: null });
    expect(stored.messages).toMatchObject([{ message: { done: true } }]);
    expect(core.status(0)).toMatchObject({ commitIndex: 5, lastIndex: 5, snapshotIndex: 4 });
  });

  test('a follower echoes the session of a snapshot chunk', () => {
    const net = follower(1);
    net.receive('S1', 'S2', { ...first, session: 7 });
    net.receive('S1', 'S2', { ...second, session: 8 });
    expect(net.sent({ to: 'S2' })).toMatchObject([{ session: 7 }, { session: 8, done: true }]);
  });

  test('a snapshot chunk counts as contact with the leader (redpanda#30817)', () => {
    const net = follower(1);
    net.now += 400;
    net.receive('S1', 'S2', first);
    expect(net.status('S1').leaderContactMs).toBe(0);
    expect(net.status('S1').electionInMs).toBeGreaterThanOrEqual(500);
  });

  test('a follower with a storage fault ignores snapshot chunks', () => {
    const net = follower(1);
    net.slowDisk('S1');
    net.receive('S1', 'S2', heartbeat({ term: 5 }));
    net.failWrite('S1');
    net.take();
    net.receive('S1', 'S2', snapshotRequest({ term: 5 }));
    expect(net.sent()).toEqual([]);
    expect(net.status('S1')).toMatchObject({ installing: null, lastIndex: 1 });
  });

  test('a new leader sends its own snapshot from the beginning', () => {
    const net = follower(1);
    net.receive('S1', 'S2', first);
    net.receive('S1', 'S3', heartbeat({ term: 5 }));
    const other: SnapshotInfo = { ...whole.snapshot, id: 'S3-3' };
    net.receive('S1', 'S3', snapshotRequest({ term: 5, snapshot: other }));
    expect(net.applied('S1')).toEqual(['a', 'b']);
  });

  test('a follower finishes installing a stored snapshot even if the leader changes', () => {
    const net = follower(1);
    const { core } = net.server('S1');
    const receive = (from: string, message: Message) =>
      core.step(0, { type: 'message', from, incarnation: `${from}#1`, message });
    expect(receive('S2', whole).snapshots).toHaveLength(1);
    const other: SnapshotInfo = { ...whole.snapshot, id: 'S3-3' };
    const later = snapshotRequest({ term: 5, snapshot: other });
    expect(receive('S3', later).snapshots).toEqual([]);
    const { snapshot } = whole;
    const stored = core.step(0, { type: 'snapshot-stored', snapshot, received: snapshot.bytes });
    expect(stored.snapshots).toEqual([{ type: 'restore', snapshot }]);
    expect(receive('S3', later)).toMatchObject({
      snapshots: [],
      messages: [{ message: { done: true } }],
    });
  });

  test.each([
    ['covers no entry', { index: 0 }],
    ['has a higher term than the leader', { term: 5 }],
    [
      'has a configuration with a higher index than its own',
      { configuration: { index: 4, members: [], outgoing: null } },
    ],
    ['is shorter than the chunk', { bytes: 3 }],
  ])('a follower ignores and reports a snapshot that %s', (_, fields) => {
    const net = follower(1);
    net.receive('S1', 'S2', { ...whole, snapshot: { ...whole.snapshot, ...fields } });
    expect(net.events('S1', 'bad-message')).toHaveLength(1);
    expect(net.status('S1')).toMatchObject({ installing: null, lastIndex: 1 });
  });
});

describe('§7 a follower with a slow snapshot store', () => {
  const { snapshot } = snapshotRequest({ term: 1 });
  const other = { ...snapshot, id: 'other' };

  /** Passes a chunk of one byte to S1. Returns the tasks for its store, which do not run. */
  function receiveChunk(net: Network, fields: Partial<ReturnType<typeof snapshotRequest>> = {}) {
    const message = snapshotRequest({ term: 1, data: Uint8Array.of(0), ...fields });
    return net.server('S1').step(0, { type: 'message', from: 'S2', incarnation: 'S2#1', message })
      .snapshots;
  }

  test('responds in the latest session that has sent this snapshot', () => {
    const net = new Network();
    receiveChunk(net);
    receiveChunk(net, { session: 2 });
    receiveChunk(net, { session: 3, snapshot: other });
    net.step('S1', { type: 'snapshot-stored', snapshot, received: 1 });
    expect(net.sent()).toMatchObject([{ session: 2, received: 1 }]);
  });

  test('queues no chunk of another snapshot, even at the next offset', () => {
    const net = new Network();
    receiveChunk(net);
    expect(receiveChunk(net, { snapshot: other, offset: 1 })).toEqual([]);
  });

  test('counts only the waiting chunks towards `maxInflightBytes`', () => {
    const net = new Network({ limits: { maxInflightBytes: 2 } });
    expect([4, 5, 6].map((offset) => receiveChunk(net, { offset }).length)).toEqual([1, 1, 0]);
  });

  test('adopts a stored snapshot only if it is complete and newer than its own', () => {
    const net = new Network();
    net.step('S1', { type: 'snapshot-stored', snapshot: other, received: 1 });
    net.step('S1', { type: 'snapshot-stored', snapshot, received: snapshot.bytes });
    net.step('S1', { type: 'snapshot-stored', snapshot: other, received: other.bytes });
    expect(net.server('S1').core.snapshot).toBe(snapshot);
  });

  test('stops reporting a transfer once its entries are committed from the log', () => {
    const net = new Network();
    receiveChunk(net);
    net.receive(
      'S1',
      'S2',
      appendRequest({ term: 1, entries: [command(2, 1), command(3, 1)], commit: 3 }),
    );
    expect(net.status('S1').installing).toBeNull();
  });

  test('never stores a snapshot that ends at its commit index, even with another term', () => {
    const net = withLeader();
    expect(receiveChunk(net, { term: 3, snapshot: { ...snapshot, index: 2 } })).toEqual([]);
  });
});

test('a follower reports its stored bytes again if the store repeats its result', () => {
  const net = new Network();
  const request = snapshotRequest({ term: 1, data: Uint8Array.of(0) });
  net.receive('S1', 'S2', request);
  net.step('S1', { type: 'snapshot-stored', snapshot: request.snapshot, received: 1 });
  expect(net.sent()).toMatchObject([{ received: 1 }, { received: 1 }]);
});
