import type { FaultContext } from './faults/fault.js';
import { rules } from './oracles/rules.js';
import type { Recovery } from './recovery.js';

/** In longest election timeouts. It leaves time for a start on a slow disk, and for several split votes. */
const bound = 100;

/**
 * After a run, makes all disks so slow that two writes in a row exceed the election timeout, and kills the leader or all
 * nodes. A new leader must commit while the disks are still slow.
 */
export async function trySlowDisks(
  { cluster, random }: FaultContext,
  recovery: Recovery,
): Promise<void> {
  const { nodes, world } = cluster;
  const { journal, timing } = world;
  const leader = cluster.leader();
  if (leader === undefined) return;
  const { term } = leader.core;

  const [, timeoutMs] = timing.electionMs;
  const syncMs = Math.round(timeoutMs * random.between([0.5, 1]));
  journal.log('FAULT', () => `each sync takes ${syncMs} ms or more, until the trial ends`);
  for (const { disk } of nodes) disk.syncMs = [syncMs, 1.2 * syncMs];
  const restartsAll = nodes.length < 3 || random.chance(0.2);
  for (const node of nodes) {
    if (restartsAll || node.id === leader.id) node.crash('kill');
    if (restartsAll) node.start();
  }

  const hasEnded = () =>
    journal.violation !== null ||
    cluster.running().some(({ core }) => (core.log.termAt(core.commitIndex) ?? 0) > term);
  await cluster.wait(bound * timeoutMs, hasEnded);
  if (!hasEnded()) {
    const detail = `no new leader committed for ${bound * timeoutMs} ms; a sync takes about ${syncMs} ms`;
    journal.violate(rules.toleratesSlowDisks, detail);
  }
  for (const node of nodes) {
    node.disk.syncMs = null;
    node.start();
  }
  await recovery.afterTrial();
}
