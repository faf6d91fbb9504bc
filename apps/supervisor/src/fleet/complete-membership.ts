import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../errors.js';
import type { Fleet } from './fleet.js';
import type { Status } from './node-client.js';
import type { NodeProcess } from './node-process.js';

export interface CompletionInit {
  fleet: Fleet;
  /** Prints a line about the progress. */
  say: (line: string) => void;
  /** Aborts when the supervisor stops. */
  signal: AbortSignal;
}

const pollMs = 100;
/** Milliseconds before a failed change is retried. */
const retryMs = 1000;
/** Milliseconds for which a change may fail without a report, because most causes are brief. */
const silentMs = 10_000;

interface Failure {
  readonly since: number;
  readonly at: number;
  /** Present once the failure has been reported. */
  readonly report?: string;
}

/**
 * Makes the membership changes that `cluster.json` still lists, until the signal aborts. Each node
 * has its own turn, whenever it runs, so one that cannot join delays no other.
 */
export async function completeMembership({ fleet, say, signal }: CompletionInit): Promise<void> {
  const failures = new Map<NodeProcess, Failure>();

  async function attempt(node: NodeProcess): Promise<void> {
    const earlier = failures.get(node);
    if (earlier && Date.now() < earlier.at + retryMs) return;
    // A user may have changed the membership since the last poll.
    const status = await fleet.pollMembership();
    const member = fleet.nodes.find(({ id }) => id === status?.id);
    if (!status || !member || !isDue(node, status)) return;
    const { id, raftPort, toJoin, toBeLearner = false } = node.place;
    try {
      await (toJoin ? member.client.join(id, raftPort, toBeLearner) : member.client.demote(id));
      if (toJoin) say(`${id} has joined.`);
      failures.delete(node);
      await fleet.pollMembership();
    } catch (error) {
      const at = Date.now();
      const { since = at, report: reported } = earlier ?? {};
      const change = toJoin ? 'join the cluster' : 'become a learner again';
      const report = `${id} cannot ${change} yet, and the supervisor keeps trying: ${messageOf(error)}`;
      const isLasting = at - since >= silentMs;
      if (isLasting && reported === undefined && !signal.aborted) say(report);
      failures.set(node, { since, at, ...(isLasting && { report }) });
    }
  }

  while (!signal.aborted) {
    for (const node of fleet.nodes.filter(isPending)) await attempt(node);
    for (const node of failures.keys()) if (!isPending(node)) failures.delete(node);
    const problem = [...failures.values()].find(({ report }) => report)?.report;
    const { recovery } = fleet;
    if (recovery?.step === 'done' && recovery.problem !== problem) {
      fleet.setRecovery({ ...recovery, problem });
    }
    await sleep(pollMs, undefined, { signal }).catch(() => undefined);
  }
}

function isPending({ state, place }: NodeProcess): boolean {
  return state === 'running' && (place.toJoin || place.toBeLearner === true);
}

/** The survivor of a recovery is the only voter at first, even if it was a learner. */
function isDue(node: NodeProcess, { role, leader, members }: Status): boolean {
  if (!isPending(node) || (role !== 'leader' && leader === null)) return false;
  const isListed = members.some(({ id }) => id === node.id);
  if (node.place.toJoin) return !isListed;
  return isListed && members.some((other) => other.id !== node.id && other.role === 'voter');
}
