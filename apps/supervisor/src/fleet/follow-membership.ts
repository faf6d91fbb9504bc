import { setTimeout as sleep } from 'node:timers/promises';
import type { Fleet } from './fleet.js';

const pollMs = 1000;

/**
 * Reports the newest configuration to the fleet until the signal aborts. The last poll follows the abort, so that a
 * removal just before Ctrl-C is stored too.
 */
export async function followMembership(fleet: Fleet, signal: AbortSignal): Promise<void> {
  do {
    await sleep(pollMs, undefined, { signal }).catch(() => undefined);
    await pollMembership(fleet);
  } while (!signal.aborted);
}

/** Ignores the nodes of a cluster that a recovery has replaced, because their indexes can be higher than the new cluster's. */
export async function pollMembership(fleet: Fleet): Promise<void> {
  const statuses = await fleet.statuses();
  const replaced = fleet.replacedClusters;
  const [newest] = statuses
    .filter(({ clusterId }) => clusterId !== null && !replaced.includes(clusterId))
    .sort(
      (a, b) =>
        b.configurationIndex - a.configurationIndex ||
        Number(b.configurationCommitted) - Number(a.configurationCommitted),
    );
  if (newest) fleet.setConfiguration(newest, statuses);
}
