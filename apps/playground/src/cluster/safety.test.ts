import { type SafetyRule, safetyRules } from '@quorate/raft-sim/parts';
import { expect, test } from 'vitest';
import type { FaultName } from '../protocol.js';
import { Server } from './server.js';
import { Simulation } from './simulation.js';

/** A cluster with a leader, and what a visitor can do to it. */
async function visited(fault: FaultName | null, seed: number) {
  const simulation = new Simulation({ seed, fault });
  const server = new Server(simulation, () => undefined);
  const { machines, timeline } = simulation;
  for (const machine of machines) void machine.start();
  await simulation.runUntil(3_000);
  const leader = machines.find(({ node }) => node?.status.role === 'leader')?.id ?? '';
  const followers = machines.map(({ id }) => id).filter((id) => id !== leader);
  const ask = (node: string | null, method: string, path: string, body: string | null = null) =>
    void server.answer({ node, method, path, headers: {}, body });
  return {
    leader,
    followers,
    wait: (ms: number) => simulation.runUntil(timeline.now + ms),
    write: (node: string, key: string) => ask(node, 'PUT', `/kv/${key}`, 'value'),
    act: (node: string, action: string) => ask(null, 'POST', `/api/nodes/${node}/${action}`),
    cut: (node: string, peer: string) => {
      const fault = { direction: 'both', effect: { type: 'cut' }, ttlMs: 60_000, owner: 'visitor' };
      ask(node, 'POST', '/faults', JSON.stringify({ ...fault, peer }));
    },
    heal: () => {
      for (const { id } of machines) ask(id, 'DELETE', '/faults');
    },
    broken: () =>
      (Object.keys(safetyRules) as SafetyRule[]).filter((rule) =>
        simulation.safety.violationOf(rule),
      ),
  };
}

type Visited = Awaited<ReturnType<typeof visited>>;

/** The steps that the page names for each fault, and the rule that they break. */
const lessons: Record<string, readonly [SafetyRule, (cluster: Visited) => Promise<void>]> = {
  'takes-refusals-for-votes': [
    'Leader Completeness',
    async ({ leader, followers: [follower = ''], cut, write, wait }) => {
      cut(follower, leader);
      write(leader, 'a');
      await wait(5_000);
    },
  ],
  'votes-for-any-log': [
    'Leader Completeness',
    async ({ leader, followers: [follower = ''], cut, write, act, wait }) => {
      cut(follower, leader);
      write(leader, 'a');
      await wait(300);
      act(leader, 'kill');
      await wait(5_000);
    },
  ],
  'leads-on-in-a-later-term': [
    'Election Safety',
    async ({ leader, act, wait }) => {
      act(leader, 'pause');
      await wait(2_500);
      act(leader, 'resume');
      await wait(3_000);
    },
  ],
  'spreads-its-whole-commit': [
    'State Machine Safety',
    async ({ leader, followers, cut, write, heal, wait }) => {
      for (const follower of followers) cut(leader, follower);
      for (const key of ['a', 'b', 'c']) write(leader, key);
      await wait(2_500);
      write(followers[0] ?? '', 'd');
      await wait(300);
      heal();
      await wait(5_000);
    },
  ],
};

test.each(Object.entries(lessons))(
  'the steps for “%s” break one rule of the paper, and none in correct Raft',
  async (name, [rule, steps]) => {
    const correct = await visited(null, 1);
    await steps(correct);
    expect(correct.broken()).toEqual([]);
    // Chance decides who wins an election, so some runs go well.
    const found = new Set<string>();
    for (let seed = 1; seed <= 10 && found.size === 0; seed++) {
      const cluster = await visited(name as FaultName, seed);
      await steps(cluster);
      for (const broken of cluster.broken()) found.add(broken);
    }
    expect([...found]).toContain(rule);
  },
);
