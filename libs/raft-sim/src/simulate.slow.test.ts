import { describe, expect, test } from 'vitest';
import type { Tap } from '@quorate/raft';
import { type Effects, type Input, RaftCore } from '@quorate/raft/internals';
import { addCounts, noCounts } from './journal.js';
import { faultKinds } from './faults/fault-kinds.js';
import { formatReport, simulate } from './index.js';
import { rules } from './oracles/rules.js';
import { carelessConfig, plannedConfig } from './planned/planned-config.js';
import { Timeline } from './time/timeline.js';
import type { Process } from './world/world.js';

/** Enough seeds that each kind of fault occurs. */
const seeds = [1, 9, 12, 32, 34, 38, 47, 48, 51, 52, 63, 70, 87];
const sizes = [3, 5, 4, 3, 5, 2, 1];
/** Half as long as in `test:long`. */
const durationMs = 10_000;

/** The most runs that may make too little progress to count. */
const mostUncounted = 2;

describe('a cluster keeps all rules during faults and after them', () => {
  const counts = noCounts();
  const uncounted: string[] = [];

  test.each(seeds)('seed %i', async (seed) => {
    const report = await simulate({ seed, nodes: sizes[seed % sizes.length]!, durationMs });
    if (report.violation !== null) expect.fail(formatReport(report));
    if (report.uncounted !== null) uncounted.push(formatReport(report));
    addCounts(counts, report.counts);
  });

  test('nearly all runs make enough progress to count', () => {
    expect(uncounted.length, uncounted.join('\n')).toBeLessThanOrEqual(mostUncounted);
  });

  test('every kind of fault occurs in at least one run', () => {
    expect(faultKinds.filter((kind) => counts.faults[kind] === 0)).toEqual([]);
  });
});

test('without faults, members and leaders change, and nothing waits for a timeout', async () => {
  const report = await simulate({ seed: 1, nodes: 4, durationMs, weather: plannedConfig });
  expect(report.verdict, formatReport(report)).toBe('passed');
  expect(report.counts.configurationsCommitted).toBeGreaterThan(10);
  expect(report.counts.electionsWon).toBeGreaterThan(3);
});

test.each([3, 4, 5])(
  'a careless operator cannot stop %i nodes of which a minority has failed',
  async (nodes) => {
    const report = await simulate({ seed: nodes, nodes, weather: carelessConfig });
    expect(report.verdict, formatReport(report)).toBe('passed');
    expect(report.counts.configurationsCommitted).toBeGreaterThan(10);
  },
);

test('different seeds lead to different runs', async () => {
  const [one, other] = [
    await simulate({ seed: 12, durationMs: 1000 }),
    await simulate({ seed: 13, durationMs: 1000 }),
  ];
  expect(one.story).not.toEqual(other.story);
});

test('a run without successful writes does not count', async () => {
  const { verdict, uncounted } = await simulate({ seed: 1, durationMs: 100 });
  expect(verdict).toBe('too-little-progress');
  expect(uncounted).toMatch(/no cluster was bootstrapped within 100 ms/);
});

test('a violation is reported with its seed, its rule and the latest events, one line each', async () => {
  class FailingCore extends RaftCore {
    override step(now: number, input: Input): Effects {
      if (this.commitIndex > 30) throw new Error('commit index above 30');
      return super.step(now, input);
    }
  }
  const report = await simulate({
    seed: 5,
    product: { core: (options) => new FailingCore(options) },
  });
  expect(report.verdict).toBe('violated');
  expect(report.violation).toMatchObject({
    rule: rules.nodesKeepRunning,
    step: report.counts.steps,
  });
  expect(report.violation?.story).toHaveLength(50);
  const text = formatReport(report);
  expect(text).toMatch(/^seed 5, 3 nodes, [\d.]+ virtual seconds: violated\n/);
  expect(text).toMatch(/commit index above 30$/);
});

test('the same seed leads to exactly the same run, whether it is watched or not', async () => {
  const options = { seed: 11, nodes: 5, durationMs: 5000, storyLines: 100_000 };
  let received = 0;
  const tap: Tap = {
    lost: () => undefined,
    sent: () => 1,
    received: ({ traceId }) => (received += traceId ?? 0),
    changed: () => undefined,
  };
  const spectator = {
    timeline: new Timeline(),
    clusterCreated: () => undefined,
    processStarted: ({ raft }: Process) => raft.tap(tap),
  };
  const watched = await simulate({ ...options, spectator });
  expect(received).toBeGreaterThan(100);
  expect(watched.story.length).toBeGreaterThan(1000);
  expect(watched).toEqual(await simulate(options));
});
