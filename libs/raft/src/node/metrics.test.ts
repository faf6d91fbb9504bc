import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { quantile } from '../driver/observability/metrics.js';
import { memoryLog } from '../storage/memory-log.js';
import { FakeClock } from './test/fake-clock.js';
import { KeptWords, TestSnapshots } from './test/snapshots.js';
import { hasApplied, TestCluster, until, word } from './test/cluster.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster();
});
afterEach(() => cluster[Symbol.asyncDispose]());

describe('metrics', () => {
  it('are all zero on a new node', async () => {
    const { node } = await cluster.open('n1');
    const metrics = node.metrics();
    expect(metrics.proposals).toMatchObject({ accepted: 0, failed: {}, latency: { count: 0 } });
    expect(metrics.log).toMatchObject({ committed: 0, applied: 0, writes: 0 });
    expect(metrics.queues).toEqual({ openCalls: 0, heldMessages: 0, unapplied: 0 });
  });

  it('count calls and their durations at the node that received them', async () => {
    const [first, second] = await cluster.form(3);
    for (const { node } of [first, second!]) {
      await Promise.all(['a', 'b', 'c'].map((text) => node.propose(word(text))));
      await node.read(() => 1);
      for (const consistency of ['local', 'bounded'] as const) {
        await node.read(() => 1, { consistency });
      }
    }
    for (const { node } of [first, second!]) {
      const { proposals, reads } = node.metrics();
      expect(proposals).toMatchObject({ accepted: 3, failed: {} });
      expect(proposals.latency.count).toBe(3);
      expect(quantile(proposals.latency, 0.5)).toBeGreaterThan(0);
      expect(reads.served).toEqual({ linearizable: 1, local: 1, bounded: 1 });
      expect(reads.latency.count).toBe(2);
    }
  });

  it('count failed calls by error code', async () => {
    const { node } = await cluster.open('n1');
    await node.propose(word('a')).catch(() => undefined);
    await node.read(() => 1).catch(() => undefined);
    await node.bootstrap();
    const signal = AbortSignal.abort();
    await node.propose(word('b'), { signal }).catch(() => undefined);
    const { proposals, reads } = node.metrics();
    expect(proposals.failed).toEqual({ 'not-bootstrapped': 1, aborted: 1 });
    expect(reads.failed).toEqual({ 'not-bootstrapped': 1 });
  });

  it('count committed, applied and written entries, and the messages with them', async () => {
    const [first, second, third] = await cluster.form(3);
    // After this command, the entries of the new members are committed, too.
    await first.node.propose(word('first'));
    const before = first.node.metrics();
    const commands = Array.from({ length: 50 }, (_, i) => first.node.propose(word(`${i}`)));
    const indexes = (await Promise.all(commands)).map(({ index }) => index);
    for (const each of [second!, third!]) await until(each, hasApplied(Math.max(...indexes)));
    const { log, messages, queues } = first.node.metrics();
    expect(log.committed - before.log.committed).toBe(50);
    expect(log.applied - before.log.applied).toBe(50);
    expect(log.appliedBytes - before.log.appliedBytes).toBe(90);
    expect(log.writeDuration.count).toBe(log.writes);
    // They were proposed together, so they were written together.
    expect(log.batch.max).toBeGreaterThanOrEqual(50);
    expect(log.writtenBytes).toBeGreaterThan(before.log.writtenBytes + 50 * 32);
    expect(queues).toEqual({ openCalls: 0, heldMessages: 0, unapplied: 0 });
    const follower = second!.node.metrics();
    expect(follower.log.applied).toBe(log.applied);
    expect(messages.sent['append-request']).toBeGreaterThan(0);
    expect(follower.messages.received['append-request']).toBeGreaterThan(0);
    expect(messages.received['append-response']).toBeGreaterThan(0);
  });

  it('count elections, leaders and step-downs', async () => {
    const [first, second, third] = await cluster.form(3);
    await first.node.transferLeadership('n2');
    const leader = await cluster.leaderOf(second!, third!);
    const { elections } = leader.node.metrics();
    expect(elections).toMatchObject({ started: 1, won: 1 });
    expect(elections.leaderChanges).toBeGreaterThanOrEqual(2);
    expect(first.node.metrics().elections.stepDowns).toEqual({ transferred: 1 });
    expect(third!.node.metrics().elections).toMatchObject({ started: 0, won: 0, stepDowns: {} });
  });

  it('count snapshots that are taken, sent, installed and failed', async () => {
    const limits = { trailingEntries: 0 };
    const keeping = async (id: string) => {
      const snapshots = new TestSnapshots();
      const stateMachine = new KeptWords();
      return { ...(await cluster.open(id, { snapshots, stateMachine, limits })), snapshots };
    };
    const first = await keeping('n1');
    await first.node.bootstrap();
    await first.node.propose(word('a'));
    first.snapshots.saveError = new Error('no space left');
    await expect(first.node.snapshot()).rejects.toThrow('no space left');
    first.snapshots.saveError = null;
    await first.node.snapshot();
    const second = await keeping('n2');
    await cluster.join(second, first);
    const { snapshots } = first.node.metrics();
    expect(snapshots).toMatchObject({ taken: 1, takeDuration: { count: 1 } });
    expect(snapshots).toMatchObject({ sent: 1, installed: 0, failed: { take: 1 } });
    const { snapshots: installed } = second.node.metrics();
    expect(installed).toMatchObject({ sent: 0, installed: 1, installDuration: { count: 1 } });
    expect(installed.failed).toEqual({});
  });

  it.each([
    { ms: 300, timers: 'real', pauses: 0, writeMs: 300 },
    { ms: 6000, timers: 'real', pauses: 1, writeMs: 6000 },
    { ms: 6000, timers: 'fake', pauses: 0, writeMs: 0 },
  ])('count $pauses pauses if a write blocks for $ms ms under $timers timers', async (row) => {
    const [clock, log] = [new FakeClock(), memoryLog()];
    const { node } = await cluster.open('n1', { clock, log, timing: {} });
    await clock.meanwhile(node.bootstrap());
    await clock.pass(1000);
    const { meters } = node.internals;
    meters.takeLongest();
    vi.spyOn(log, 'write').mockImplementationOnce(() =>
      Promise.resolve().then(() => clock.sleep(row.ms)),
    );
    if (row.timers === 'fake') vi.useFakeTimers({ toFake: ['setTimeout'] });
    await node.propose(word('a'));
    await clock.pass(100);
    vi.useRealTimers();
    expect([meters.pauses.read().count, meters.takeLongest().writeMs]).toEqual([
      row.pauses,
      row.writeMs,
    ]);
  });

  it('are returned as a copy that does not change later', async () => {
    const { node } = await cluster.open('n1');
    await node.bootstrap();
    const before = node.metrics();
    const copy = structuredClone(before);
    await node.propose(word('a'));
    expect(before).toEqual(copy);
    expect(node.metrics().log.applied).toBe(before.log.applied + 1);
  });
});
