import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { FaultyFiles } from '../storage/files/faulty-files.js';
import { logOn } from '../storage/test/small-log.js';
import type { LogStore } from '../storage/log-store.js';
import { memoryLog } from '../storage/memory-log.js';
import {
  failoverElections,
  hasApplied,
  leads,
  quickElections,
  TestCluster,
  until,
  untilEvent,
  word,
} from './test/cluster.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(failoverElections);
});
afterEach(() => cluster[Symbol.asyncDispose]());

/** A log whose writes fail while `broken` is set, and wait until `stalled` has resolved. */
function fragileLog(store: LogStore = memoryLog()) {
  const disk = { broken: false, stalled: Promise.resolve() };
  const log: LogStore = {
    open: (id) => store.open(id),
    adopt: (clusterId) => store.adopt(clusterId),
    write: async (batch) => {
      await disk.stalled;
      if (disk.broken) throw new Error('no space left');
      await store.write(batch);
    },
    takesBeside: (bytes) => store.takesBeside(bytes),
    compact: (upTo) => store.compact(upTo),
    close: () => store.close(),
  };
  return { log, disk };
}

/** The log for files, on a simulated disk that is full while `full` is set. */
function logOnFullDisk() {
  const disk = { full: false };
  const files = new FaultyFiles({
    random: () => 0,
    fault: ({ grows }) => (disk.full && grows ? 'ENOSPC' : null),
  });
  return { disk, log: logOn(files) };
}

describe('a disk whose writes fail', () => {
  it('a leader whose disk fails steps down, and the other members continue', async () => {
    const { log, disk } = fragileLog();
    const first = await cluster.open('n1', { log });
    await first.node.bootstrap();
    const second = await cluster.join(await cluster.open('n2'), first);
    const third = await cluster.join(await cluster.open('n3'), first);
    disk.broken = true;
    await second.node.propose(word('a')).catch((error: unknown) => {
      expect(error).toMatchObject({ outcome: 'unknown' });
    });
    const leader = await cluster.leaderOf(second, third);
    const { index } = await leader.node.propose(word('b'));
    expect(await untilEvent(first, 'write-failed')).toMatchObject({ error: 'no space left' });
    disk.broken = false;
    await until(first, hasApplied(index));
    expect(first.words.list).toEqual(leader.words.list);
  });

  it('`bootstrap` on a failing disk rejects at the deadline with an unknown outcome', async () => {
    const { log, disk } = fragileLog();
    const blank = await cluster.open('n1', { log, timing: quickElections });
    disk.broken = true;
    await expect(blank.node.bootstrap({ timeoutMs: 100 })).rejects.toMatchObject({
      code: 'deadline',
      outcome: 'unknown',
    });
    disk.broken = false;
    await until(blank, leads);
  });

  it('a single node with a failing disk refuses writes with `storage-fault` until the disk works again', async () => {
    const { log, disk } = fragileLog();
    const { node } = await cluster.open('n1', { log, timing: quickElections });
    await node.bootstrap();
    disk.broken = true;
    const unknown = { code: 'deadline', outcome: 'unknown' };
    await expect(node.propose(word('a'), { timeoutMs: 100 })).rejects.toMatchObject(unknown);
    const refused = { code: 'storage-fault', outcome: 'not-applied', retryable: true };
    await expect(node.propose(word('b'), { timeoutMs: 100 })).rejects.toMatchObject(refused);
    disk.broken = false;
    expect(await node.propose(word('c'))).toMatchObject({ result: 2 });
  });

  it('a node with a full disk accepts writes again without a restart when there is space', async () => {
    const { log, disk } = logOnFullDisk();
    const full = await cluster.open('n1', { log, timing: quickElections });
    const { node } = full;
    await node.bootstrap();
    disk.full = true;
    // Larger than the free space in the preallocated segment.
    const large = word('x'.repeat(8000));
    await node.propose(large, { timeoutMs: 100 }).catch((error: unknown) => {
      expect(error).toMatchObject({ outcome: 'unknown' });
    });
    await until(full, ({ storageFault }) => storageFault === 'full');
    await expect(node.propose(word('b'), { forward: false })).rejects.toMatchObject({
      code: 'storage-fault',
      outcome: 'not-applied',
      message: expect.stringContaining('is full') as string,
    });
    disk.full = false;
    expect(await node.propose(word('c'))).toMatchObject({ result: 2 });
    expect(node.status.storageFault).toBeNull();
  });
});

const timing = { ...failoverElections, stallMs: 500 };

describe('a slow disk', () => {
  it('a leader with a slow disk does not step down during a burst of large writes', async () => {
    const bytesPerMs = 20_000;
    const store = memoryLog();
    const log: LogStore = {
      open: (id) => store.open(id),
      adopt: (clusterId) => store.adopt(clusterId),
      write: async (batch) => {
        const bytes = batch.flatMap(({ entries }) => [...entries].map(({ data }) => data.length));
        await setTimeout(bytes.reduce((sum, each) => sum + each, 0) / bytesPerMs);
        await store.write(batch);
      },
      takesBeside: (bytes) => store.takesBeside(bytes),
      compact: (upTo) => store.compact(upTo),
      close: () => store.close(),
    };
    const { node } = await cluster.open('n1', { log, timing });
    await node.bootstrap();
    const { term } = node.status;
    const large = word('x'.repeat(1_000_000));
    await Promise.all(Array.from({ length: 20 }, () => node.propose(large)));
    expect(node.status).toMatchObject({ role: 'leader', term });
  });
});

describe('a disk whose writes do not end', () => {
  it('a leader whose disk stalls steps down after `stallMs`, and follows when the disk works again', async () => {
    const { log, disk } = fragileLog();
    const first = await cluster.open('n1', { log, timing });
    await first.node.bootstrap();
    const second = await cluster.join(await cluster.open('n2'), first);
    const third = await cluster.join(await cluster.open('n3'), first);
    let recover: () => void = () => undefined;
    disk.stalled = new Promise((resolve) => (recover = resolve));
    // The two others commit it, while the leader's own write does not end.
    await first.node.propose(word('a'));
    await until(first, ({ storageFault }) => storageFault === 'stalled');
    expect(await untilEvent(first, 'stepped-down')).toMatchObject({ reason: 'storage-fault' });
    expect(await untilEvent(first, 'disk-stalled')).toMatchObject({ type: 'disk-stalled' });
    const leader = await cluster.leaderOf(second, third);
    await expect(first.node.propose(word('no'), { forward: false })).rejects.toMatchObject({
      code: 'storage-fault',
      message: expect.stringContaining('does not respond') as string,
    });
    const { index } = await leader.node.propose(word('b'));
    recover();
    await until(first, hasApplied(index));
    expect(first.words.list).toEqual(['a', 'b']);
    expect(await untilEvent(first, 'disk-recovered')).toMatchObject({ type: 'disk-recovered' });
    expect(first.node.status.storageFault).toBeNull();
  });

  it('a follower whose disk stalls acknowledges no entries, and catches up later', async () => {
    const [first, second] = await cluster.form(2);
    const { log, disk } = fragileLog();
    const third = await cluster.join(await cluster.open('n3', { log, timing }), first);
    let recover: () => void = () => undefined;
    disk.stalled = new Promise((resolve) => (recover = resolve));
    const { term } = await first.node.propose(word('a'));
    await until(third, ({ storageFault }) => storageFault === 'stalled');
    const { index } = await second!.node.propose(word('b'));
    expect(first.node.status).toMatchObject({ role: 'leader', term });
    expect(third.node.status.leader?.id).toBe('n1');
    const held = first.node.status.peers.find(({ id }) => id === 'n3');
    expect(held?.match).toBeLessThan(index);
    recover();
    await until(third, hasApplied(index));
    expect(third.words.list).toEqual(['a', 'b']);
  });
});
