import type { LinkRule } from '../../../history/faults/link-directions.js';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import { between, cut } from './plan.js';

/** Faults of several links that are hard to set up one by one. */
export const presets = {
  bridge: {
    name: 'Bridge',
    effect: 'Two halves that cannot reach each other, and one node that reaches both.',
  },
  'deaf-ear': {
    name: 'One-way link',
    effect:
      'One follower receives nothing, but the others receive its messages. PreVote keeps it from disrupting the leader.',
  },
  'flapping-link': {
    name: 'Flapping link',
    effect: 'The link between the leader and one follower is repeatedly cut and restored.',
  },
  'slow-leader': {
    name: 'Slow leader',
    effect: 'The leader’s messages are delayed by 300 ms: writes take longer, and none is lost.',
  },
};
export type Preset = keyof typeof presets;

export const isPreset = (name: string | undefined): name is Preset =>
  name !== undefined && Object.hasOwn(presets, name);

/** The faults of a preset in this cluster; null if it is not possible now. */
export function rulesOf(preset: Preset, view: ClusterView): LinkRule[] | null {
  const { voters } = view.configuration;
  const leader = view.leadership.leader;
  if (leader === null || voters.length < 2) return null;
  const followers = voters.filter((id) => id !== leader);
  const [first] = followers;
  if (first === undefined) return null;
  switch (preset) {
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
