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
    const statuses = await fleet.statuses();
    const [newest] = statuses.toSorted(
      (a, b) =>
        b.configurationIndex - a.configurationIndex ||
        Number(b.configurationCommitted) - Number(a.configurationCommitted),
    );
    if (newest?.clusterId) fleet.setConfiguration(newest, statuses);
  } while (!signal.aborted);
}
