import { describe, expect, it, vi } from 'vitest';
import type { LogStore } from '../storage/log-store.js';
import { memoryLog } from '../storage/memory-log.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import { defaultTiming } from '../core/options.js';
import type { Transport } from '../transport/transport.js';
import type { StateMachine } from '../replica/state-machine.js';
import { TestCluster } from './test/cluster.js';
import { FakeClock } from './test/fake-clock.js';

/** All sizes are divided by 64, so that the test is quick. */
const MB = 2 ** 20 / 64;
const storedBytes = 40 * MB;
const writesPerSecond = 10;
const writeBytes = (5 * MB) / writesPerSecond;
/** Those of a node with 512 MiB. */
const limits = {
  maxAppendBytes: MB,
  maxInflightBytes: 16 * MB,
  maxUncommittedBytes: 16 * MB,
  snapshotBytes: 16 * MB,
  snapshotPercent: 100,
};

/** Clients only overwrite, so the state keeps its size. */
function stateOfFixedSize(): StateMachine<number> {
  return {
    apply: () => 0,
    snapshot: () => Array.from({ length: 10 }, () => new Uint8Array(storedBytes / 10)),
    restore: () => ({ write: () => undefined, finish: () => undefined }),
  };
}

/** Delays each message by half of a round trip of 80 ms. Entries and snapshots also wait for the bandwidth. */
function distant(transport: Transport, clock: FakeClock, bytesPerSecond: number): Transport {
  const send = transport.send.bind(transport);
  let busyUntil = 0;
  transport.send = (to, message) => {
    let bytes = message.type === 'snapshot-request' ? message.data.length : 0;
    if (message.type === 'append-request') bytes = message.entries.length * writeBytes;
    const isBulk = to === 'n3' && /^(append|snapshot)-request$/.test(message.type);
    if (isBulk) busyUntil = Math.max(busyUntil, clock.now()) + (1000 * bytes) / bytesPerSecond;
    clock.setTimer(40 + (isBulk ? busyUntil - clock.now() : 0), () => send(to, message));
  };
  return transport;
}

/** n1 leads. n3 has been down for 20 s of writes, and has just started again. */
async function afterRestart(cluster: TestCluster, bytesPerSecond: number, log = memoryLog()) {
  const clock = new FakeClock();
  const volumeOf = (store: LogStore) => {
    const snapshots = memorySnapshots();
    const read = snapshots.read.bind(snapshots);
    snapshots.read = (snapshot, offset, maxBytes) => read(snapshot, offset, maxBytes / 64);
    return { log: store, snapshots };
  };
  const open = (id: string, volume = volumeOf(memoryLog())) => {
    const transport = distant(cluster.network.transport(`${id}:1`), clock, bytesPerSecond);
    const stateMachine = stateOfFixedSize();
    return cluster.open(id, { ...volume, transport, stateMachine, clock, limits });
  };
  const third = volumeOf(memoryLog());
  const [n1, n2, n3] = [await open('n1', volumeOf(log)), await open('n2'), await open('n3', third)];
  await clock.meanwhile(n1.node.bootstrap());
  for (const node of [n2, n3]) await clock.meanwhile(cluster.join(node, n1));
  const write = async (seconds: number) => {
    for (let count = 0; count < seconds * writesPerSecond; count++) {
      // A failure would show as a change of the term.
      n1.node.propose(new Uint8Array(writeBytes)).catch(() => undefined);
      await clock.pass(1000 / writesPerSecond);
    }
  };
  await n3.node.close();
  await write(20);
  const before = n1.node.eventsAfter(0).events.at(-1)?.seq ?? 0;
  const restarted = await open('n3', third);
  await vi.waitUntil(() => n1.node.status.connections.every(({ connected }) => connected), 20_000);
  const countOf = (type: string) =>
    n1.node.eventsAfter(before).events.filter((event) => event.type === type).length;
  const lag = () => n1.node.status.commitIndex - restarted.node.status.appliedIndex;
  return { leader: n1.node, clock, write, countOf, lag };
}

describe('with 40 MB stored, 5 MB/s of writes and a round trip of 80 ms, a follower that restarts', () => {
  it.each([
    { link: 100, seconds: 4 },
    { link: 8, seconds: 30 },
  ])('catches up within $seconds s on a link of $link MB/s', async ({ link, seconds }) => {
    await using cluster = new TestCluster(defaultTiming);
    const { leader, clock, write, countOf, lag } = await afterRestart(cluster, link * MB);
    for (let second = 0; second < seconds; second++) {
      await write(1);
      const { firstIndex, lastIndex } = leader.status;
      expect((lastIndex - firstIndex) * writeBytes).toBeLessThan(1.25 * limits.snapshotBytes);
    }
    expect(lag()).toBeLessThan(writesPerSecond / 2);
    expect([countOf('snapshot-sent'), countOf('role-changed')]).toEqual([1, 0]);
    await clock.meanwhile(cluster[Symbol.asyncDispose]());
  });

  it('catches up on a fast link even if the leader’s log store cannot read entries', async () => {
    await using cluster = new TestCluster(defaultTiming);
    const log = Object.assign(memoryLog(), { readEntries: undefined });
    const { clock, write, lag } = await afterRestart(cluster, 100 * MB, log);
    await write(4);
    expect(lag()).toBeLessThan(writesPerSecond / 2);
    await clock.meanwhile(cluster[Symbol.asyncDispose]());
  });

  it('does not fill the leader’s disk on a link that is too slow', async () => {
    await using cluster = new TestCluster(defaultTiming);
    const log = memoryLog();
    const { leader, clock, write } = await afterRestart(cluster, MB, log);
    await write(40);
    // Twice the snapshot for the follower, the trailing entries, and those since the latest snapshot.
    const beyondLimit = leader.status.lastIndex - (3.6 * storedBytes) / writeBytes;
    const read = log.readEntries?.(Math.floor(beyondLimit), 1).then(({ length }) => length);
    await expect(read).rejects.toThrow('has no entry');
    await clock.meanwhile(cluster[Symbol.asyncDispose]());
  });
});
