import { expect, it, onTestFinished } from 'vitest';
import { listOf, TestCluster, word } from '../node/test/cluster.js';
import { FakeClock } from '../node/test/fake-clock.js';
import { Timers } from '../node/test/timers.js';
import type { Command } from '../replica/state-machine.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';

const writes = 40;

/** Records when it applies each command. */
class TimedCommands extends Timers {
  readonly appliedAt: number[] = [];

  constructor(private readonly clock: FakeClock) {
    super();
  }

  override apply(command: Pick<Command, 'data'>): number {
    this.appliedAt.push(this.clock.now());
    return super.apply(command);
  }
}

/**
 * Three nodes whose disks and links take no virtual time. One caller writes at a fixed interval.
 */
async function writeEvery(intervalMs: number, command: string) {
  const clock = new FakeClock();
  const cluster = new TestCluster({ heartbeatMs: 200, electionMs: [600, 900] });
  onTestFinished(() => clock.meanwhile(cluster[Symbol.asyncDispose]()));
  const open = async (id: string) => {
    const stateMachine = new TimedCommands(clock);
    const initialMembers = listOf('n1', 'n2', 'n3');
    const { node } = await cluster.open(id, {
      stateMachine,
      snapshots: memorySnapshots(),
      clock,
      initialMembers,
    });
    return { node, appliedAt: stateMachine.appliedAt };
  };
  const [leader, ...followers] = await Promise.all([open('n1'), open('n2'), open('n3')]);
  await clock.meanwhile(Promise.all([leader, ...followers].map(({ node }) => node.barrier())));
  await clock.pass(20);
  const { lastIndex, role } = leader.node.status;
  expect(role).toBe('leader');
  for (let i = 0; i < writes; i++) {
    await leader.node.propose(word(command));
    // The followers get several turns of the event loop, but no time.
    await clock.pass(0);
    await clock.pass(intervalMs);
  }
  return {
    entriesPerWrite: (leader.node.status.lastIndex - lastIndex) / writes,
    leaderTimes: leader.appliedAt,
    followerTimes: followers.map(({ appliedAt }) => appliedAt),
  };
}

// BullMQ's job locks last 30 s.
it.each([
  [30_000, 10],
  [5000, 3],
])('needs at most 1.15 log entries per write with a TTL of %d ms, %d ms apart', async (ttl, ms) => {
  const { entriesPerWrite } = await writeEvery(ms, `a ${ttl}`);
  expect(entriesPerWrite).toBeLessThanOrEqual(1.15);
});

// With 13 ms between the writes, time entries fall shortly before some and after others.
it.each(['a', 'a 30000'])('lets followers apply sparse writes without delay: %s', async (text) => {
  const { leaderTimes, followerTimes } = await writeEvery(13, text);
  expect(leaderTimes).toHaveLength(writes);
  expect(followerTimes).toEqual([leaderTimes, leaderTimes]);
});
