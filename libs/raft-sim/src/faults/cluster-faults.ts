import type { Fault } from './fault.js';
import { victim } from './node-faults.js';

const options = { timeoutMs: 1500 };

/** Transfers leadership. This is no failure, but other faults may happen at the same time. */
export const transfer: Fault = {
  lastsMs: [0, 0],
  inject({ cluster, caller, random }) {
    const leader = cluster.leader();
    if (leader === undefined) return null;
    const to = random.chance(0.5) ? undefined : random.pick(cluster.nodes).id;
    caller.order(leader, 'transfer', options, () => leader.raft.transferLeadership(to, options));
    return () => undefined;
  },
};

/** Makes a node campaign, although there may be a leader. */
export const election: Fault = {
  lastsMs: [0, 0],
  inject({ cluster, caller, random }) {
    const running = cluster.running();
    if (running.length === 0) return null;
    const process = random.pick(running);
    caller.order(process, 'campaign', options, () => process.raft.campaign(options));
    return () => undefined;
  },
};

export const removal: Fault = {
  lastsMs: [500, 4000],
  inject(context) {
    return context.administrator.takeAway(victim(context).id, 'membership');
  },
};

export const demotion: Fault = {
  lastsMs: [500, 4000],
  inject(context) {
    return context.administrator.takeAway(victim(context).id, 'vote');
  },
};
