import type { AutopilotStatus } from '@quorate/contract';
import { expect, it } from 'vitest';
import { until } from '../../../tools/test-kit/index.mjs';
import { Cluster } from './cluster.js';
import { quickElections } from './cluster-node.js';
import { HostedNode } from './hosted-node.js';
import { success } from './http-assertions.js';

it('in a dry run, GET /autopilot reports a failed member and why it is not removed yet', async () => {
  const env = {
    RAFT_AUTOPILOT: 'dry-run',
    // Not below the longest election timeout.
    RAFT_AUTOPILOT_DEAD_AFTER_MS: '1000',
    ...quickElections,
  };
  await using cluster = await Cluster.start(HostedNode, 3, env);
  const leader = await cluster.settled();
  const [dead, follower] = cluster.nodes.filter((node) => node !== leader);
  expect(await success<AutopilotStatus>(follower!.fetch('/autopilot'))).toEqual({
    mode: 'dry-run',
    plan: null,
  });
  await dead!.stop();
  const kept = await until('the member counts as failed', async () => {
    const { plan } = await success<AutopilotStatus>(leader.fetch('/autopilot'));
    return plan?.keep.find(({ id }) => id === dead!.id);
  });
  expect(kept).toMatchObject({ role: 'voter' });
  expect(kept.silentMs).toBeGreaterThanOrEqual(1000);
  expect(['not-settled', 'min-voters']).toContain(kept.because);
});

it('the autopilot is off by default', async () => {
  await using cluster = await Cluster.start(HostedNode, 1);
  const answer = await success<AutopilotStatus>(cluster.nodes[0]!.fetch('/autopilot'));
  expect(answer).toEqual({ mode: 'off', plan: null });
});
