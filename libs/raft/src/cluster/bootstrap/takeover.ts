import { firstClusterOf } from '../../core/configuration.js';
import type { Driver } from '../../driver/driver.js';
import type { Succession } from '../../transport/hello-parts.js';
import type { ClusterIdentity } from '../cluster-identity.js';

/**
 * How long a restored or recovered node listens for its old cluster. A member redials after at
 * most a second, but an attempt that began while the node was down can take two more to time out.
 */
export function takeoverWaitMs(foundingWaitMs: number): number {
  return 1.5 * foundingWaitMs;
}

/**
 * A restored or recovered cluster takes over from its old cluster once. It first waits without a
 * leader, so that an old cluster that still works can claim it. Only after the wait does it call
 * itself the successor, which stops the old nodes.
 *
 * The log records the takeover: it is the first entry that the new cluster appends by itself. So a
 * restart during the wait repeats the wait, and every later member knows of the takeover.
 * A restored node is still blank while it waits, so `Bootstrapper` keeps its time.
 */
export class Takeover {
  constructor(
    private readonly driver: Driver,
    private readonly identity: ClusterIdentity,
    private readonly foundingWaitMs: number,
  ) {}

  /** undefined unless this node belongs to a restored or recovered cluster that has taken over. */
  get succession(): Succession | undefined {
    const { configuration, isBlank, awaitsTakeover } = this.driver.core;
    const { recovery, restored, replacedAt } = configuration;
    const { clusterId } = this.identity;
    if (isBlank || awaitsTakeover || clusterId === null) return undefined;
    if (recovery === undefined && restored === undefined) return undefined;
    return {
      firstClusterId: firstClusterOf(configuration, clusterId) ?? clusterId,
      since: recovery?.continuesAfter ?? replacedAt ?? 1,
    };
  }

  /** Why a recovered node has no leader yet, as a clause with a full stop; otherwise null. */
  get delay(): string | null {
    if (!this.driver.core.awaitsTakeover) return null;
    return 'it was recovered, and waits a moment in case its old cluster still has a leader.';
  }

  /** Begins the whole wait, unless the cluster has taken over. Call it before a step of the core. */
  wait(): void {
    const { driver, delay } = this;
    if (delay === null) return;
    driver.core.postponeElections(driver.clock.now() + takeoverWaitMs(this.foundingWaitMs));
    const message = `${driver.id} does not serve yet: ${delay}`;
    driver.tell({ type: 'founding-waits', why: 'listening', message });
  }
}
