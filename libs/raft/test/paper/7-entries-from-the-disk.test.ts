import { describe, expect, test } from 'vitest';
import { EntryBatch } from '../../src/core/entry-batch.js';
import { sendingSnapshot, withLaggingFollower } from '../cluster/lagging-follower.js';
import { command } from '../cluster/messages.js';
import { Network, type NetworkOptions } from '../cluster/network.js';
import type { EntriesRead } from '../cluster/server.js';

const limits = { trailingEntries: 0, snapshotEntries: 1, snapshotPercent: 100 };
const commands = ['a', 'b', 'c', 'd'];

function evict(net: Network): void {
  net.step('S1', { type: 'evict-entries', appliedIndex: net.status('S1').commitIndex });
}

/** S3 lacks the entries 3 to 6. S1 has the last one in memory, and the others only on its disk. */
function withEvictedEntries(options: NetworkOptions = {}): Network {
  const net = new Network({ limits, ...options });
  net.elect('S1');
  net.isolate('S3');
  net.propose('S1', ...commands);
  net.settle();
  evict(net);
  net.heal();
  return net;
}

/** Lets time pass until S1 reads from its disk. Returns the result, which S1 has not got yet. */
function delayedRead(net: Network): EntriesRead {
  const reads: EntriesRead[] = [];
  net.server('S1').changeRead = (read) => (reads.push(read), null);
  net.elapse(2000);
  net.server('S1').changeRead = (read) => read;
  expect(reads).toHaveLength(1);
  return reads[0]!;
}

describe('a follower lacks entries that only the leader’s disk has', () => {
  test('the leader reads them, and sends no snapshot', () => {
    const net = withEvictedEntries();
    expect(net.status('S1').firstIndex).toBe(6);
    net.elapse(300);
    expect(net.applied('S3')).toEqual(commands);
    expect(net.status('S1').snapshotIndex).toBe(0);
  });

  test('one read serves several append requests', () => {
    const net = withEvictedEntries({ limits: { ...limits, maxAppendEntries: 1 } });
    net.step('S1', delayedRead(net));
    net.server('S1').changeRead = () => expect.unreachable();
    net.settle();
    expect(net.applied('S3')).toEqual(commands);
  });

  test('the leader finds where the logs differ among them', () => {
    const logs = { S1: [1, 3, 3], S2: [1, 3, 3], S3: [1, 2, 2, 2, 2, 2] };
    const net = new Network({ limits, logs });
    net.isolate('S3');
    net.elect('S1');
    net.propose('S1', ...commands);
    net.settle();
    evict(net);
    net.step('S1', { type: 'connection-changed', peer: 'S3', connected: true });
    net.heal();
    net.elapse(300);
    expect(net.applied('S3')).toEqual(net.applied('S1'));
    expect(net.events('S1', 'snapshot-sending')).toEqual([]);
  });

  test('the leader sends heartbeats and commits while a read hangs', () => {
    const net = withEvictedEntries();
    delayedRead(net);
    net.propose('S1', 'e');
    net.settle();
    expect(net.applied('S1')).toContain('e');
    expect(net.status('S3')).toMatchObject({ leader: 'S1', term: 2 });
  });

  test('the leader repeats a failed read after the next heartbeat', () => {
    const net = withEvictedEntries();
    net.step('S1', { ...delayedRead(net), result: { error: 'EIO' } });
    net.settle();
    expect(net.events('S1', 'log-read-failed')).toMatchObject([{ peer: 'S3', error: 'EIO' }]);
    expect(net.applied('S3')).toEqual([]);
    net.elapse(100);
    expect(net.applied('S3')).toEqual(commands);
    expect(net.events('S1', 'snapshot-sending')).toEqual([]);
  });

  test.each([
    ['fails', { error: 'EIO' }],
    ['returns nothing', EntryBatch.none],
    ['returns an entry of another term', EntryBatch.of([command(3, 2, 'a'), command(4, 1, 'x')])],
    ['leaves a gap', EntryBatch.of([command(3, 2, 'a'), command(5, 2, 'c')])],
  ])('the leader sends a snapshot if the read %s three times', (_, result) => {
    const net = withEvictedEntries();
    net.server('S1').changeRead = (read) => ({ ...read, result });
    net.elapse(1000);
    expect(net.events('S1', 'log-read-failed')).toHaveLength(3);
    expect(net.events('S3', 'snapshot-installed')).toHaveLength(1);
    expect(net.applied('S3')).toEqual(commands);
  });

  test('the leader ignores what the disk returns after the entries that have left the memory', () => {
    const net = withEvictedEntries();
    const read = delayedRead(net);
    const result = EntryBatch.of([...(read.result as EntryBatch).slice(0, 3), command(6, 1, 'x')]);
    net.step('S1', { ...read, result });
    net.settle();
    expect(net.applied('S3')).toEqual(commands);
  });

  test('the leader never sends entries that must not be applied again, even if they are being read', () => {
    const net = withEvictedEntries();
    const read = delayedRead(net);
    net.takeSnapshot('S1');
    net.step('S1', { type: 'drop-entries', upTo: 4 });
    net.step('S1', read);
    net.elapse(300);
    expect(net.events('S3', 'snapshot-installed')).toMatchObject([{ index: 6 }]);
    expect(net.events('S1', 'log-read-failed')).toEqual([]);
  });

  test('a node that has stepped down during a read sends nothing', () => {
    const net = withEvictedEntries();
    const read = delayedRead(net);
    net.stallDisk('S1');
    net.step('S1', read);
    expect(net.sent({ type: 'append-request' })).toEqual([]);
  });
});

describe('the disk of a leader that sends a snapshot', () => {
  const diskBase = (net: Network) => net.server('S1').disk.base.index;

  /** Each command of one letter has a size of 33. S3 gets none of its messages. */
  function writeAndTakeSnapshots(net: Network, count: number): void {
    net.isolate('S3');
    for (let written = 0; written < count; written++) {
      net.propose('S1', 'x');
      net.settle();
      net.takeSnapshot('S1');
    }
  }

  test('keeps the entries after that snapshot until the follower has them, and the memory does not', () => {
    const net = sendingSnapshot();
    writeAndTakeSnapshots(net, 5);
    expect([net.log('S1'), diskBase(net)]).toEqual([[], 4]);
    net.heal();
    net.elapse(1000);
    expect(net.applied('S3')).toEqual(net.applied('S1'));
    expect(net.events('S1', 'snapshot-sending')).toHaveLength(1);
    writeAndTakeSnapshots(net, 1);
    expect(diskBase(net)).toBe(net.status('S1').lastIndex);
  });

  test.each([
    ['four times `snapshotBytes`', 33, 'b', 4],
    ['twice the size of the snapshot, if that is more', 1, 'b'.repeat(100), 9],
  ])('keeps at most %s', (_, snapshotBytes, second, kept) => {
    const net = sendingSnapshot({ limits: { trailingEntries: 0, snapshotBytes } }, second);
    writeAndTakeSnapshots(net, 12);
    expect(net.status('S1').lastIndex - diskBase(net)).toBeLessThanOrEqual(kept);
    expect(net.events('S1', 'snapshot-sending').at(1)?.index).toBeGreaterThan(4 + kept - 1);
  });

  test('keeps nothing for a follower that has been silent for ten election timeouts', () => {
    const net = sendingSnapshot();
    writeAndTakeSnapshots(net, 2);
    net.elapse(10_100);
    writeAndTakeSnapshots(net, 1);
    expect(diskBase(net)).toBe(net.status('S1').lastIndex);
  });

  test('frees the entries at once when it accepts no more writes', () => {
    const net = sendingSnapshot();
    writeAndTakeSnapshots(net, 2);
    net.stallDisk('S1');
    expect(diskBase(net)).toBe(net.status('S1').lastIndex);
  });

  test('keeps nothing for a follower that is not catching up', () => {
    expect(diskBase(withLaggingFollower())).toBe(4);
  });
});

describe('a read from the leader’s disk', () => {
  test('is not reported as failed if the log was compacted up to exactly its first entry', () => {
    const net = withEvictedEntries();
    const read = delayedRead(net);
    net.takeSnapshot('S1');
    net.step('S1', { type: 'drop-entries', upTo: read.from });
    net.step('S1', { ...read, result: { error: 'ENOENT' } });
    net.elapse(300);
    expect(net.events('S1', 'log-read-failed')).toEqual([]);
    expect(net.applied('S3')).toEqual(commands);
  });

  test('is limited to a quarter of `maxInflightBytes`', () => {
    const net = withEvictedEntries({ limits: { ...limits, maxInflightBytes: 4 * 66 } });
    expect(delayedRead(net).result).toHaveLength(2);
  });

  test('that returns other entries is reported with that reason', () => {
    const net = withEvictedEntries();
    net.step('S1', { ...delayedRead(net), result: EntryBatch.none });
    expect(net.events('S1', 'log-read-failed')).toMatchObject([
      { error: 'the log store returned other entries' },
    ]);
  });
});

test('the disk keeps exactly the entries that a follower lacks, for ten election timeouts of silence', () => {
  const net = withEvictedEntries();
  delayedRead(net);
  net.now += 10_000;
  net.takeSnapshot('S1');
  expect(net.server('S1').disk.base.index).toBe(2);
});

test('a leader ignores entries that it has read for a follower that is now removed', () => {
  const net = withEvictedEntries();
  const read = delayedRead(net);
  net.change('S1', { type: 'remove', id: 'S3' });
  net.elapse(1500);
  net.step('S1', read);
  expect(net.sent()).toEqual([]);
});

test('the disk keeps entries for a follower that lacks only the last evicted entry', () => {
  const net = withEvictedEntries({ limits: { ...limits, snapshotEntries: 3 } });
  delayedRead(net);
  net.takeSnapshot('S1');
  expect(net.server('S1').disk.base.index).toBe(2);
});
