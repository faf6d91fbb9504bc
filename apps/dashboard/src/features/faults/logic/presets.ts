import type { LinkRule } from '../../../history/faults/ways.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { between, cut } from './plan.js';

/**
 * - `isolate-leader`: no messages between the leader and the others
 * - `split`: the leader is left with a minority
 * - `bridge`: two halves without a link between them, and one node connected to both
 * - `deaf-ear`: one follower receives nothing, but its own messages arrive
 * - `flapping-link`: the link between the leader and one follower is cut and restored repeatedly
 * - `slow-leader`: the leader's messages arrive late
 */
export const presets = [
  'isolate-leader',
  'split',
  'bridge',
  'deaf-ear',
  'flapping-link',
  'slow-leader',
] as const;
export type Preset = (typeof presets)[number];

export const isPreset = (name: string | undefined): name is Preset =>
  presets.some((preset) => preset === name);

/** The faults of a preset in this cluster; null if it is not possible now. */
export function rulesOf(preset: Preset, view: ClusterView): LinkRule[] | null {
  const { voters } = view.configuration;
  const leader = view.leadership.leader;
  if (leader === null || voters.length < 2) return null;
  const followers = voters.filter((id) => id !== leader);
  const [first] = followers;
  if (first === undefined) return null;
  switch (preset) {
    case 'isolate-leader':
      return between([leader], followers, cut);
    case 'split': {
      const minority = minorityOf(voters, leader);
      return between(
        minority,
        voters.filter((id) => !minority.includes(id)),
        cut,
      );
    }
    case 'bridge':
      return bridge(leader, followers);
    case 'deaf-ear':
      return voters.filter((id) => id !== first).map((from) => ({ from, to: first, effect: cut }));
    case 'flapping-link':
      return between([leader], [first], { type: 'flap', cutMs: 1_500, wholeMs: 1_500 });
    case 'slow-leader':
      return followers.map((to) => ({ from: leader, to, effect: { type: 'delay', ms: 300 } }));
  }
}

/** The largest minority, with the leader in it. Of two nodes, it is one. */
export function minorityOf(nodes: readonly string[], leader: string | null): string[] {
  const leaderFirst = nodes.toSorted((a, b) => Number(b === leader) - Number(a === leader));
  return leaderFirst.slice(0, Math.max(1, Math.floor((nodes.length - 1) / 2)));
}

/** The first follower is in both halves. */
function bridge(leader: string, followers: readonly string[]): LinkRule[] | null {
  const [, ...rest] = followers;
  if (rest.length === 0) return null;
  const half = Math.floor(rest.length / 2);
  return between([leader, ...rest.slice(0, half)], rest.slice(half), cut);
}
