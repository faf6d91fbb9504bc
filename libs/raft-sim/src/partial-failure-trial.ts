import type { NodeId } from '@quorate/raft';
import { defaultElections, isQuorum, majority } from '@quorate/raft/internals';
import type { FaultContext } from './faults/fault.js';
import { largeLoss, stalledConnection } from './faults/network-faults.js';
import { rules } from './oracles/rules.js';
import type { Recovery } from './recovery.js';

/** For the transport to notice a silent connection, and for the election that follows. */
const perLeaderMs = 10_000;
const retryMs = 1000;
const writes = 3;
const writeBytes = 2000;

const linkFaults = ['none', 'cut', 'in', 'out', 'large-loss', 'bulk', 'control'] as const;

/**
 * After a run, gives the links of a minority faults that do not end. A write that is retried at every node must still
 * commit, although each faulty node may lead once.
 */
export async function tryPartialFailure(context: FaultContext, recovery: Recovery): Promise<void> {
  const { cluster, administrator, random } = context;
  const { elections, journal } = cluster.world;
  // Without PreVote a faulty node can interrupt each leader, and a low priority can leave only faulty candidates.
  if (!elections.every((one) => one.preVote && one.priority === defaultElections.priority)) return;

  const ids = random.shuffled(cluster.nodes.map(({ id }) => id));
  const leader = random.chance(0.8) ? cluster.leader()?.id : undefined;
  ids.sort((one, other) => Number(one === leader) - Number(other === leader));
  const faulty = ids.slice(majority(ids.length));
  if (faulty.length === 0) return;
  for (const id of faulty) breakLinks(context, id, ids);
  // Demoting several voters in one change needs a joint configuration.
  const demoted = random.chance(0.3) ? faulty : [];
  const promotions = demoted.map((id) => administrator.takeAway(id, 'vote'));

  const boundMs = (faulty.length + 1) * perLeaderMs;
  // The autopilot of a faulty leader may remove a healthy voter that it cannot reach.
  const hasHealthyQuorum = () =>
    cluster.configurations().every((one) => isQuorum(one, ({ id }) => !faulty.includes(id)));
  for (let count = 0; count < writes && journal.violation === null; count++) {
    if ((await commitsWithin(context, boundMs)) || !hasHealthyQuorum()) continue;
    const detail = `no write was acknowledged for ${boundMs} ms; only the links of ${faulty.join(', ')} are faulty`;
    journal.violate(rules.toleratesMinority, detail);
  }
  for (const promote of promotions) promote();
  await recovery.afterTrial();
}

function breakLinks({ cluster, random }: FaultContext, id: NodeId, all: readonly NodeId[]): void {
  const { links, journal } = cluster.world;
  const common = random.chance(0.6) ? random.pick(linkFaults) : null;
  for (const peer of all.filter((other) => other !== id)) {
    const kind = common ?? random.pick(linkFaults);
    journal.log('FAULT', () => `${kind} between ${id} and ${peer}, until the trial ends`);
    const isOut = (from: NodeId, to: NodeId) => from === id && to === peer;
    const isIn = (from: NodeId, to: NodeId) => isOut(to, from);
    const isEither = (from: NodeId, to: NodeId) => isOut(from, to) || isIn(from, to);
    if (kind === 'large-loss') links.stalls.add(largeLoss(random, isEither));
    else if (kind === 'bulk' || kind === 'control') {
      links.stalls.add(stalledConnection(kind, random.pick([isOut, isIn, isEither])));
    } else if (kind !== 'none') {
      links.raise({ mode: 'cut', blocks: { cut: isEither, in: isIn, out: isOut }[kind] });
    }
  }
}

async function commitsWithin({ cluster, caller }: FaultContext, boundMs: number): Promise<boolean> {
  const options = { timeoutMs: 2 * retryMs, forward: true };
  let isCommitted = false;
  const hasEnded = () => isCommitted || cluster.world.journal.violation !== null;
  for (let waitedMs = 0; waitedMs < boundMs && !hasEnded(); waitedMs += retryMs) {
    for (const process of cluster.running()) {
      caller.write(process, options, { key: 1, type: 'set', bytes: writeBytes }, (succeeded) => {
        isCommitted ||= succeeded;
      });
    }
    await cluster.wait(retryMs, hasEnded);
  }
  return hasEnded();
}
