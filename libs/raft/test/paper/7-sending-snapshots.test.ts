import { describe, expect, test } from 'vitest';
import type { SnapshotResponse } from '../../src/core/message.js';
import { sendingSnapshot, withLaggingFollower } from '../cluster/lagging-follower.js';
import { appendResponse, heartbeatResponse, snapshotResponse } from '../cluster/messages.js';
import { joining, type Network, roles } from '../cluster/network.js';

/** Offsets of the snapshot chunks in flight. */
function chunkOffsets(net: Network): readonly number[] {
  return net.sent().flatMap((sent) => (sent.type === 'snapshot-request' ? [sent.offset] : []));
}

describe('§7 a leader that sends a snapshot', () => {
  test('a leader sends a snapshot and the entries after it to a follower that lags too far', () => {
    const net = withLaggingFollower();
    net.heal();
    net.propose('S1', 'c');
    net.elapse(300);
    expect(net.applied('S3')).toEqual(['a', 'b', 'c']);
    expect(net.events('S1', 'snapshot-sending')).toMatchObject([{ peer: 'S3', index: 4 }]);
    expect(net.events('S1', 'snapshot-sent')).toMatchObject([{ peer: 'S3', index: 4 }]);
    expect(net.status('S1').peers.find(({ id }) => id === 'S3')).toMatchObject({
      state: 'replicate',
      match: 5,
      snapshot: null,
    });
  });

  test('a leader sends one snapshot chunk first, then several at a time, and reports the progress', () => {
    const net = sendingSnapshot({}, 'a long command');
    const progress = () => net.status('S1').peers.find(({ id }) => id === 'S3');
    const { bytes } = net.server('S1').snapshots.latest!;
    expect(chunkOffsets(net)).toEqual([0]);
    expect(progress()).toMatchObject({ state: 'snapshot', inflight: 0 });
    expect(progress()?.snapshot).toEqual({ index: 4, receivedBytes: 0, bytes });
    net.deliver();
    net.deliver();
    expect(chunkOffsets(net)).toEqual([8, 16]);
    expect(progress()?.snapshot).toEqual({ index: 4, receivedBytes: 8, bytes });
    expect(net.status('S3').installing).toEqual({ index: 4, receivedBytes: 8, bytes });
  });

  test('a transfer that has made progress continues after a reconnection, although there is a newer snapshot', () => {
    const net = sendingSnapshot();
    net.deliver();
    net.deliver();
    net.take({ to: 'S3' });
    net.settle();
    net.takeSnapshot('S1');
    net.step('S1', { type: 'connection-changed', peer: 'S3', connected: true });
    expect(chunkOffsets(net)).toEqual([8]);
    net.elapse(300);
    expect(net.events('S1', 'snapshot-sending')).toMatchObject([{ index: 4 }]);
    expect(net.applied('S3')).toEqual(['a', 'b', 'c']);
  });

  test('a leader sends heartbeats during a snapshot transfer', () => {
    const net = sendingSnapshot();
    net.expire('S1');
    expect(net.sent({ to: 'S3', type: 'heartbeat' })).toMatchObject([{ commit: 2 }]);
  });

  test('a leader resends a snapshot chunk that a live follower does not acknowledge in time', () => {
    const net = sendingSnapshot();
    net.take({ type: 'snapshot-request' });
    net.elapse(400);
    expect(net.applied('S3')).toEqual([]);
    net.elapse(300);
    expect(net.applied('S3')).toEqual(['a', 'b', 'c']);
    expect(net.events('S1', 'snapshot-sending')).toHaveLength(1);
  });

  test('a leader resends no snapshot chunk while the follower is unreachable', () => {
    const net = sendingSnapshot();
    net.isolate('S3');
    net.elapse(1200);
    net.heal();
    expect(net.sent({ to: 'S3', type: 'snapshot-request' })).toEqual([]);
  });

  test('a leader restarts the transfer with the latest snapshot when the old one was replaced', () => {
    const net = sendingSnapshot();
    net.take({ type: 'snapshot-request' });
    net.settle();
    net.takeSnapshot('S1');
    net.server('S1').snapshots.removeOlder();
    net.elapse(700);
    const begun = net.events('S1', 'snapshot-sending').map(({ index }) => index);
    expect(begun).toEqual([4, 5]);
    expect(net.applied('S3')).toEqual(['a', 'b', 'c']);
  });

  test('if the log store cannot read, the memory keeps the entries after a snapshot that a follower is receiving', () => {
    const net = sendingSnapshot({ readsLog: false });
    net.take({ type: 'snapshot-request' });
    net.settle();
    net.propose('S1', 'd');
    net.settle();
    net.takeSnapshot('S1');
    expect(net.log('S1')).toEqual([2, 2]);
  });

  test('if the log store cannot read, the memory keeps at most four times `snapshotEntries` for a follower that receives a snapshot', () => {
    const net = sendingSnapshot({
      limits: { trailingEntries: 0, snapshotEntries: 1 },
      readsLog: false,
    });
    net.take({ type: 'snapshot-request' });
    net.settle();
    for (const text of ['d', 'e', 'f', 'g', 'h']) {
      net.propose('S1', text);
      net.settle();
    }
    net.takeSnapshot('S1');
    expect(net.log('S1')).toHaveLength(4);
  });

  test('a leader ignores a snapshot acknowledgement of another session (etcd-io/raft#349)', () => {
    const net = sendingSnapshot();
    const { term } = net.status('S1');
    net.receive('S1', 'S3', snapshotResponse({ term, session: 99, index: 4, done: true }));
    expect(net.status('S1').peers.find(({ id }) => id === 'S3')).toMatchObject({ match: 2 });
  });

  test.each([
    ['a snapshot beyond the end of its log', { index: 9, done: true }],
    ['more bytes than the snapshot has', { index: 4, received: 1000 }],
  ])('a leader ignores and reports an answer that acknowledges %s', (_, fields) => {
    const net = sendingSnapshot();
    const request = net.sent({ type: 'snapshot-request' })[0]!;
    const { session } = request as SnapshotResponse;
    const { term } = net.status('S1');
    net.receive('S1', 'S3', snapshotResponse({ term, session, ...fields }));
    expect(net.events('S1', 'bad-message')).toHaveLength(1);
    expect(net.status('S1').peers.find(({ id }) => id === 'S3')).toMatchObject({ match: 2 });
  });

  test('a leader steps down when a snapshot acknowledgement has a higher term', () => {
    const net = sendingSnapshot();
    net.receive('S1', 'S3', snapshotResponse({ term: 9 }));
    expect(net.status('S1')).toMatchObject({ role: 'follower', term: 9 });
  });

  test('a leader does not transfer leadership to a follower that is receiving a snapshot', () => {
    const net = sendingSnapshot();
    const request = net.transfer('S1', 'S3');
    expect(net.answer('S1', request)).toMatchObject({ refusal: 'transfer-target-unfit' });
  });

  test('a late acknowledgement of entries ends a snapshot transfer that it makes unnecessary', () => {
    const net = sendingSnapshot();
    const { session } = net.sent({ type: 'snapshot-request' })[0] as SnapshotResponse;
    const { term } = net.status('S1');
    net.receive('S1', 'S3', appendResponse({ term, session, match: 4 }));
    expect(net.status('S1').peers.find(({ id }) => id === 'S3')).toMatchObject({
      state: 'probe',
      match: 4,
      snapshot: null,
    });
  });

  test('a leader promotes a learner that has caught up by a snapshot', () => {
    const net = withLaggingFollower({ members: ['S1', 'S2', 'S3'] });
    net.heal();
    net.addBlank('S4');
    net.change('S1', joining('S4'));
    net.elapse(2000);
    expect(roles(net, 'S1')).toMatchObject({ S4: 'voter' });
    expect(net.applied('S4')).toEqual(['a', 'b']);
  });

  test('an answer to a heartbeat does not make the leader resend a recent snapshot chunk', () => {
    const net = sendingSnapshot();
    const { session } = net.sent({ type: 'snapshot-request' })[0] as SnapshotResponse;
    const { term } = net.status('S1');
    net.take();
    net.receive('S1', 'S3', heartbeatResponse({ term, session }));
    expect(net.sent({ to: 'S3' })).toEqual([]);
  });
});

describe('a leader that has evicted entries after its latest snapshot, and whose log store cannot read', () => {
  const limits = { trailingEntries: 0, snapshotEntries: 1, snapshotPercent: 100_000 };

  function writeAndEvict(net: Network, ...commands: string[]): void {
    net.propose('S1', ...commands);
    net.settle();
    net.step('S1', { type: 'evict-entries', appliedIndex: net.status('S1').commitIndex });
  }

  test('takes a snapshot for a follower that lacks them, but only when it answers', () => {
    const net = withLaggingFollower({ limits, readsLog: false });
    net.elapse(11_000);
    writeAndEvict(net, 'c', 'd', 'e');
    net.elapse(1000);
    expect(net.status('S1')).toMatchObject({ snapshotIndex: 4, firstIndex: 7 });
    net.heal();
    net.elapse(500);
    expect(net.applied('S3')).toEqual('abcde'.split(''));
    expect(net.events('S3', 'snapshot-receiving')).toMatchObject([{ index: 7 }]);
  });

  test('keeps all entries that are written during a transfer, so one snapshot is enough', () => {
    const net = sendingSnapshot({ limits, readsLog: false });
    net.take({ type: 'snapshot-request' });
    writeAndEvict(net, ...'defghij'.split(''));
    while (net.events('S1', 'snapshot-sent').length === 0) {
      if (net.sent().length === 0) net.expire('S1');
      net.deliver();
    }
    net.isolate('S3');
    writeAndEvict(net, 'k');
    net.heal();
    net.elapse(500);
    expect(net.applied('S3')).toEqual('abcdefghijk'.split(''));
    expect(net.events('S1', 'snapshot-sending')).toHaveLength(1);
    writeAndEvict(net, 'l');
    expect(net.log('S1')).toHaveLength(1);
  });
});

describe('a chunk that the leader has read from its store', () => {
  /** S1 is waiting for its store to read the second chunk for S3. */
  function readingChunk() {
    const net = sendingSnapshot();
    net.deliver({ to: 'S3' });
    const [response] = net.take({ type: 'snapshot-response' });
    const leader = net.server('S1');
    const [task] = leader.step(net.now, { type: 'message', ...response! }).snapshots;
    const read = leader.outcome(task!);
    if (read?.type !== 'snapshot-read') throw new Error('S1 reads no chunk');
    return { net, read };
  }

  test.each([
    ['empty', new Uint8Array()],
    ['unreadable', null],
  ])('is not sent if it is %s, and is read again after a timeout', (_, data) => {
    const { net, read } = readingChunk();
    net.step('S1', { ...read, data });
    expect(chunkOffsets(net)).toEqual([]);
    net.elapse(1000);
    expect(net.applied('S3')).toEqual(['a', 'b', 'c']);
    expect(net.events('S1', 'snapshot-sending')).toHaveLength(1);
  });

  test('is not sent if it belongs to another session, snapshot or follower', () => {
    const { net, read } = readingChunk();
    net.step('S1', { ...read, session: read.session + 1 });
    net.step('S1', { ...read, snapshot: { ...read.snapshot, id: 'other' } });
    net.step('S1', { ...read, to: 'S2', session: 1 });
    expect(chunkOffsets(net)).toEqual([]);
  });

  test('is replaced by the next chunk if it has another offset', () => {
    const { net, read } = readingChunk();
    net.step('S1', { ...read, offset: 0 });
    expect(chunkOffsets(net)).toEqual([8]);
  });
});

test('a transfer without progress restarts with the latest snapshot after a reconnection', () => {
  const net = sendingSnapshot();
  net.takeSnapshot('S1');
  net.step('S1', { type: 'connection-changed', peer: 'S3', connected: true });
  expect(net.events('S1', 'snapshot-sending')).toMatchObject([{ index: 4 }, { index: 5 }]);
});

test('a server that has stepped down during the read of a chunk does not send it', () => {
  const net = sendingSnapshot();
  const [chunk] = net.sent().filter((sent) => sent.type === 'snapshot-request');
  net.take();
  net.stallDisk('S1');
  net.step('S1', { ...chunk!, type: 'snapshot-read', to: 'S3' });
  expect(net.sent()).toEqual([]);
});

test('the acknowledgement of a chunk of an earlier snapshot does not advance the transfer', () => {
  const net = sendingSnapshot();
  net.receive('S1', 'S3', snapshotResponse({ term: 2, session: 2, index: 3, received: 8 }));
  expect(chunkOffsets(net)).toEqual([0]);
});
