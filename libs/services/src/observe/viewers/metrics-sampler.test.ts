import { MetricsSample } from '@quorate/contract';
import { expect, it } from 'vitest';
import { MetricsSampler, type NodeMetrics } from './metrics-sampler.js';

const process = { pid: 7, version: '1', uptimeMs: 0, rssBytes: 0, heapBytes: 0, cpu: 0 };
const meter = {
  read: () => ({ ...process, loop: { p50: null, p99: null } }),
  stop: () => undefined,
};

const bounds = [1, 10, 100];
const histogram = (...counts: readonly number[]) => ({
  count: counts.reduce((sum, count) => sum + count, 0),
  sum: 0,
  max: 50,
  bounds,
  counts,
});
const quiet = histogram(0, 0, 0, 0);

function metrics(accepted: number, latency = quiet, heartbeats = 0): NodeMetrics {
  return {
    store: {
      keys: accepted,
      usedBytes: 0,
      leases: 0,
      locks: 0,
      lockWaiters: 0,
      watches: 0,
      quotaRefusals: heartbeats,
      budgetRefusals: 2 * heartbeats,
    },
    proposals: { accepted, failed: {}, latency },
    reads: { served: {}, failed: {}, latency: quiet },
    log: {
      committed: accepted,
      applied: accepted,
      appliedBytes: 0,
      writes: 0,
      writtenBytes: 0,
      writeDuration: quiet,
      batch: quiet,
    },
    messages: { sent: { heartbeat: heartbeats }, received: {} },
    transport: null,
    elections: { started: 2, won: 1, leaderChanges: 3, stepDowns: {} },
    replication: { rejected: 0 },
    snapshots: {
      taken: 0,
      takeDuration: quiet,
      sent: 0,
      installed: 0,
      installDuration: quiet,
      failed: {},
    },
    storage: { failedWrites: 0, stalls: 0, stallDuration: quiet },
    queues: { openCalls: 4, heldMessages: 5, unapplied: 6 },
  };
}

it('a command that the state machine rejects is not a failed write', () => {
  let now = metrics(0);
  const sampler = new MetricsSampler('run', () => now, meter, 0);
  now = { ...now, proposals: { ...now.proposals, failed: { 'command-failed': 5, deadline: 2 } } };
  expect(sampler.next(1000)?.writes.failed).toBe(2);
});

it('once per second, a sample has the rates of the last period and the current queues', () => {
  let now = metrics(100, histogram(90, 10, 0, 0), 10);
  const sampler = new MetricsSampler('run', () => now, meter, 0);
  now = metrics(150, histogram(90, 10, 50, 0), 30);
  expect(sampler.next(999)).toBeNull();
  const sample = MetricsSample.parse(sampler.next(2000));
  expect(sample).toMatchObject({
    run: 'run',
    at: 2000,
    overMs: 2000,
    writes: { rate: 25, failed: 0 },
    store: { keys: 150, quotaRefusals: 10, budgetRefusals: 20 },
    log: { committed: 25 },
    sent: { heartbeat: 10 },
    queues: { openCalls: 4, heldMessages: 5, unapplied: 6 },
    elections: { started: 2, won: 1, leaderChanges: 3 },
    process: { pid: 7 },
  });
  // The fast writes belong to the time before the sampler was created.
  expect(sample.writes.latency.p50).toBeGreaterThan(10);
  expect(sample.reads.latency).toEqual({ p50: null, p99: null });
  expect(sampler.next(2999)).toBeNull();
  expect(sampler.next(3000)?.writes).toMatchObject({ rate: 0, latency: { p50: null } });
});
