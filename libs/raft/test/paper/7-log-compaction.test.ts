import { describe, expect, test } from 'vitest';
import { noTrailingEntries, withLaggingFollower } from '../cluster/lagging-follower.js';
import { appendRequest, command, snapshotRequest, voteRequest } from '../cluster/messages.js';
import { joining, Network, withLeader } from '../cluster/network.js';

describe('§7 compaction of the log', () => {
  test('a compacted log keeps the index and term of its last entry, and accepts new entries', () => {
    const net = withLaggingFollower();
    expect(net.log('S1')).toEqual([]);
    expect(net.status('S1')).toMatchObject({ firstIndex: 0, lastIndex: 4, lastTerm: 2 });
    expect(net.events('S1', 'log-compacted')).toEqual([{ type: 'log-compacted', upTo: 4 }]);
    net.propose('S1', 'c');
    net.settle();
    expect(net.status('S1')).toMatchObject({ firstIndex: 5, lastIndex: 5, commitIndex: 5 });
    expect(net.applied('S2')).toEqual(['a', 'b', 'c']);
  });

  test('compaction keeps trailing entries, so a slightly lagging follower needs no snapshot', () => {
    const net = withLaggingFollower({ limits: { trailingEntries: 2 } });
    expect(net.log('S1')).toEqual([2, 2]);
    net.heal();
    net.elapse(1000);
    // S3 lacked only these two entries.
    expect(net.applied('S3')).toEqual(['a', 'b']);
    expect(net.events('S3', 'snapshot-receiving')).toEqual([]);
  });

  test('compaction keeps at most `snapshotBytes` of trailing entries', () => {
    const net = withLaggingFollower({ limits: { trailingEntries: 100, snapshotBytes: 40 } });
    expect(net.log('S1')).toEqual([2]);
  });

  test('compaction keeps entries that are not yet durable on the server’s own disk', () => {
    const net = new Network({ limits: noTrailingEntries });
    net.elect('S1');
    net.slowDisk('S1');
    net.propose('S1', 'a');
    net.settle();
    expect(net.status('S1')).toMatchObject({ commitIndex: 3, durableIndex: 2 });
    net.takeSnapshot('S1');
    expect(net.log('S1')).toEqual([2]);
  });

  test('a snapshot that is older than the latest one changes nothing', () => {
    const net = withLaggingFollower();
    const old = { ...net.server('S1').snapshots.latest!, index: 2, id: 'older' };
    net.step('S1', { type: 'snapshot-taken', snapshot: old });
    expect(net.status('S1')).toMatchObject({ snapshotIndex: 4, commitIndex: 4 });
  });

  test('a server whose log is compacted completely can still be elected after a restart', () => {
    const net = withLaggingFollower();
    net.restart('S1');
    net.heal();
    net.elect('S1');
    net.elapse(2000);
    expect(net.log('S1')).toEqual([3]);
    for (const id of ['S1', 'S2', 'S3']) expect(net.applied(id)).toEqual(['a', 'b']);
  });

  test('a server whose log is compacted completely rejects a candidate with an older last term', () => {
    const net = withLaggingFollower();
    net.restart('S1');
    net.heal();
    net.receive('S1', 'S3', voteRequest({ term: 3, lastIndex: 9, lastTerm: 1 }));
    expect(net.sent({ to: 'S3' })).toMatchObject([{ refusal: 'log-behind' }]);
  });

  test('a snapshot stores the configuration at its own index, and not a later, uncommitted one', () => {
    const net = withLeader();
    net.addBlank('S4');
    net.change('S1', joining('S4'));
    expect(net.status('S1')).toMatchObject({ commitIndex: 2, configuration: { index: 3 } });
    net.takeSnapshot('S1');
    expect(net.server('S1').snapshots.latest).toMatchObject({ configuration: { index: 1 } });
  });

  test('a restarted server restores snapshot, configuration and commit index', () => {
    const net = withLaggingFollower();
    net.propose('S1', 'c');
    net.settle();
    net.propose('S1', 'd');
    net.settle();
    net.restart('S1');
    // The write of `d` also stored that `c` is committed. That `d` is committed was never written.
    expect(net.status('S1')).toMatchObject({ commitIndex: 5, lastIndex: 6, snapshotIndex: 4 });
    expect(net.status('S1').configuration).toMatchObject({ index: 1 });
    expect(net.applied('S1')).toEqual(['a', 'b']);
    net.tick('S1');
    expect(net.applied('S1')).toEqual(['a', 'b', 'c']);
  });
});

describe('§7 a follower with a compacted log', () => {
  function compacted(): Network {
    const net = new Network({ logs: { S1: [1, 1, 1] }, limits: noTrailingEntries });
    net.receive('S1', 'S2', snapshotRequest({ term: 4 }));
    net.receive(
      'S1',
      'S2',
      appendRequest({ term: 4, prevIndex: 3, prevTerm: 1, entries: [command(4, 4)], commit: 3 }),
    );
    net.takeSnapshot('S1');
    net.take();
    expect(net.log('S1')).toEqual([4]);
    return net;
  }

  test('a follower accepts a request that starts in the compacted part of its log', () => {
    const net = compacted();
    const entries = [command(2, 1), command(3, 1), command(4, 4), command(5, 4)];
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 1, prevTerm: 1, entries }));
    expect(net.log('S1')).toEqual([4, 4]);
    expect(net.sent({ to: 'S2' })).toMatchObject([{ match: 5 }]);
  });

  test('a follower acknowledges its last compacted entry to a request that ends before it', () => {
    const net = compacted();
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 1, entries: [command(2, 1)] }));
    expect(net.sent({ to: 'S2' })).toMatchObject([{ match: 3 }]);
  });

  test('a follower refuses a request that would replace its last compacted entry', () => {
    const net = compacted();
    const entries = [command(2, 1), command(3, 2)];
    net.receive('S1', 'S2', appendRequest({ term: 4, prevIndex: 1, prevTerm: 1, entries }));
    expect(net.events('S1', 'bad-message')).toHaveLength(1);
    expect(net.log('S1')).toEqual([4]);
  });

  test('a follower never reports a conflict before its last compacted entry', () => {
    const net = compacted();
    net.receive('S1', 'S2', appendRequest({ term: 5, prevIndex: 4, prevTerm: 2 }));
    expect(net.sent({ to: 'S2' })).toMatchObject([{ conflictIndex: 3, conflictTerm: 1 }]);
  });
});

test('a second snapshot at the same index replaces the first, whose file may be corrupt', () => {
  const net = withLeader();
  net.takeSnapshot('S1');
  const { core } = net.server('S1');
  const second = { ...core.snapshot!, id: 'second' };
  net.step('S1', { type: 'snapshot-taken', snapshot: second });
  expect(core.snapshot).toBe(second);
});

test('neither a snapshot nor a storage fault compacts the disk if no entry can be freed', () => {
  const server = withLeader().server('S1');
  expect(server.step(0, server.takeSnapshot())).toMatchObject({ snapshots: [], events: [] });
  expect(server.step(0, { type: 'disk-stalled' }).snapshots).toEqual([]);
});

test('entries leave the memory before the first snapshot, even if the log store cannot read', () => {
  const net = withLeader({ readsLog: false, limits: { trailingEntries: 0, snapshotEntries: 1 } });
  net.step('S1', { type: 'evict-entries', appliedIndex: 2 });
  expect(net.status('S1').firstIndex).toBe(2);
});

test('a follower checks the term of a request that starts right after its last compacted entry', () => {
  const net = withLeader({ limits: { trailingEntries: 0 } });
  net.takeSnapshot('S2');
  net.receive('S2', 'S1', appendRequest({ term: 2, prevIndex: 2, prevTerm: 1 }));
  expect(net.sent()).toMatchObject([{ match: null }]);
});

test.each([
  [1, 2],
  [3, 3],
])(
  'with two durable entries, dropping up to entry %i leaves a log that starts at %i',
  (upTo, firstIndex) => {
    const net = withLeader();
    net.slowDisk('S1');
    net.propose('S1', 'x', 'y');
    net.settle();
    net.step('S1', { type: 'drop-entries', upTo });
    expect(net.status('S1').firstIndex).toBe(firstIndex);
  },
);
