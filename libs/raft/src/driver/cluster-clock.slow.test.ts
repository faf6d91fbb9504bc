import { isDeep } from '@quorate/test-kit/properties';
import { expect, it, onTestFinished } from 'vitest';
import { memoryLog } from '../storage/memory-log.js';
import { memorySnapshots } from '../storage/snapshots/memory-snapshots.js';
import { listOf, TestCluster, word } from '../node/test/cluster.js';
import { FakeClock } from '../node/test/fake-clock.js';
import { Timers } from '../node/test/timers.js';

/** Three nodes on one clock that the test advances. n1 leads. */
async function start() {
  const clock = new FakeClock();
  const cluster = new TestCluster({ heartbeatMs: 200, electionMs: [600, 900] });
  onTestFinished(() => clock.meanwhile(cluster[Symbol.asyncDispose]()));
  const open = async (id: string, volume = { log: memoryLog(), snapshots: memorySnapshots() }) => {
    const stateMachine = new Timers([], () => clock.now());
    const initialMembers = listOf('n1', 'n2', 'n3');
    const opened = await cluster.open(id, { ...volume, stateMachine, clock, initialMembers });
    return { ...opened, volume, ends: stateMachine.ends };
  };
  const nodes = await Promise.all([open('n1'), open('n2'), open('n3')]);
  const [n1, n2, n3] = nodes;
  await clock.meanwhile(Promise.all(nodes.map(({ node }) => node.barrier())));
  /** Returns the time at which the command was sent. */
  const send = async (text: string, { node } = n1, key?: string) => {
    const sentAt = clock.now();
    await clock.meanwhile(node.propose(word(text), { key }));
    return sentAt;
  };
  /** By default it looks at a follower, which learns later than the leader that an entry is committed. */
  const expectEnd = (name: string, earliest: number, lateMs = 55, { ends } = n2) => {
    expect(ends.get(name)?.at).toBeGreaterThanOrEqual(earliest);
    expect(ends.get(name)?.at).toBeLessThanOrEqual(earliest + lateMs);
  };
  return { clock, cluster, nodes, n1, n2, n3, open, send, expectEnd };
}

it('ends a deadline on an idle cluster at the same entry on all nodes, and writes nothing before and after', async () => {
  const { clock, nodes, n1, send, expectEnd } = await start();
  const { lastIndex } = n1.node.status;
  await clock.pass(3000);
  expect(n1.node.status.lastIndex).toBe(lastIndex);
  const sentAt = await send('a 2000');
  await clock.pass(70_000);
  expectEnd('a', sentAt + 2000);
  for (const { node, ends } of nodes) expect(ends.get('a')?.index).toBe(node.status.lastIndex);
});

it('ends each of many deadlines that are set at odd moments within 30 ms, and none early', async () => {
  const { clock, n1, send, expectEnd } = await start();
  const ends: number[] = [];
  for (let i = 0; i < 40; i++) {
    ends.push((await send(`a${i} ${200 + 7 * i}`)) + 200 + 7 * i);
    await clock.pass(i % 13);
  }
  await clock.pass(1000);
  for (const [i, earliest] of ends.entries()) expectEnd(`a${i}`, earliest, 30, n1);
});

it('writes two entries a second while it waits for a deadline, and one each to start and end it', async () => {
  const { clock, n1, send } = await start();
  await send('a 5200');
  const { lastIndex } = n1.node.status;
  await clock.pass(10_000);
  expect(n1.node.status.lastIndex - lastIndex).toBeLessThanOrEqual(12);
});

it('does not end a deadline early that was set just before a long step of the clock', async () => {
  const { clock, n1, send, expectEnd } = await start();
  await send('x', n1, 'key');
  await clock.pass(58_000);
  const sentAt = await send('a 30000');
  await clock.pass(31_000);
  expectEnd('a', sentAt + 30_000);
});

it('starts each long deadline at most 100 ms late, and none early', async () => {
  const { clock, n1, send, expectEnd } = await start();
  // They share time entries, so the first waits longest to start, and others hardly at all.
  const sentAt: number[] = [];
  for (let i = 0; i < 12; i++) {
    sentAt.push(await send(`a${i} 90000`));
    await clock.pass(13);
  }
  await clock.pass(91_000);
  for (const [i, at] of sentAt.entries()) expectEnd(`a${i}`, at + 90_000, 130, n1);
});

it('ends a short deadline in time that was set after a long one', async () => {
  const { clock, send, expectEnd } = await start();
  await send('long 86400000');
  await clock.pass(150);
  const sentAt = await send('short 50');
  await clock.pass(1000);
  expectEnd('short', sentAt + 50);
});

it('ends a short session in time after a keyed write, and reports expired and closed sessions', async () => {
  const { clock, n1, n2, send, expectEnd } = await start();
  await send('x', n1, 'key');
  const sentAt = clock.now();
  const short = await clock.meanwhile(n1.node.openSession({ ttlMs: 2000 }));
  short.stop();
  const closed = await clock.meanwhile(n1.node.openSession());
  await clock.meanwhile(closed.close());
  await clock.pass(5000);
  expectEnd(`session ${short.id}`, sentAt + 2000, 1300);
  expect([...n2.ends.keys()]).toEqual([`session ${closed.id}`, `session ${short.id}`]);
});

it.each([
  ['deadline', 2500, 1000],
  ['deadline', 400, 3000],
  ['session', 2500, 7000],
])('ends a %s of 30 s although the leader changes every %d ms', async (kind, everyMs, lateMs) => {
  const { clock, nodes, n1, send, expectEnd } = await start();
  const sentAt = clock.now();
  const session = await clock.meanwhile(n1.node.openSession({ ttlMs: 30_000 }));
  session.stop();
  if (kind === 'deadline') await send('a 30000');
  while (clock.now() < sentAt + 38_000) {
    await clock.pass(everyMs);
    const leader = nodes.find(({ node }) => node.status.role === 'leader')!;
    await clock.meanwhile(leader.node.transferLeadership());
  }
  expectEnd(kind === 'deadline' ? 'a' : `session ${session.id}`, sentAt + 30_000, lateMs);
});

it('does not let a former leader end a deadline that was renewed without it', async () => {
  const { clock, cluster, nodes, n1, n2, send, expectEnd } = await start();
  await send('a 4000');
  cluster.isolate(n1);
  await clock.pass(3000);
  const renewedAt = await send('a 8000', n2);
  await clock.pass(3000);
  cluster.network.heal();
  await clock.pass(6000);
  for (const node of nodes) expectEnd('a', renewedAt + 8000, 300, node);
});

it.runIf(isDeep)(
  'ends 100,000 equal deadlines in entries of 1,000, without an election',
  async () => {
    const { clock, n1, send } = await start();
    const { term } = n1.node.status;
    await send('a 1000 100000');
    while (n1.ends.size < 100_000 && clock.now() < 5000) await clock.pass(10);
    expect(n1.ends.size).toBe(100_000);
    expect(new Set([...n1.ends.values()].map(({ index }) => index)).size).toBe(100);
    expect(n1.node.status.term).toBe(term);
  },
);

it.each([0.5, 3, 20])('stops the clock while all nodes are paused for %d TTLs', async (ttls) => {
  const { clock, send, expectEnd } = await start();
  const sentAt = await send('a 10000');
  await clock.pass(4000);
  clock.sleep(ttls * 10_000);
  await clock.pass(10_000);
  expectEnd('a', sentAt + (ttls + 1) * 10_000 - 1200, 3000);
});

it('continues a deadline from snapshots after all nodes were restarted', async () => {
  const { clock, nodes, open, send, expectEnd } = await start();
  await send('a 10000');
  await clock.pass(6000);
  await Promise.all(nodes.map(({ node }) => node.snapshot()));
  await clock.meanwhile(Promise.all(nodes.map(({ node }) => node.close())));
  clock.sleep(200_000);
  const [again] = await Promise.all(nodes.map(({ id, volume }) => open(id, volume)));
  await clock.meanwhile(again!.node.barrier({ timeoutMs: 60_000 }));
  const ledAt = clock.now();
  await clock.pass(6000);
  expectEnd('a', ledAt + 3000, 2000, again);
});
