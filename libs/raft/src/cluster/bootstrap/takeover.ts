import { firstClusterOf } from '../../core/configuration.js';
import { sleep } from '../../driver/clock.js';
import type { Driver } from '../../driver/driver.js';
import type { Succession } from '../../transport/hello-parts.js';
import type { ClusterIdentity } from '../cluster-identity.js';

/**
 * The wait as a multiple of `foundingWaitMs`, so 3 seconds by default. A member redials after at
 * most a second, but an attempt that began while the node was down can take two more to time out.
 */
const waitFactor = 1.5;
/** A blocked event loop accepts no connection, so a block counts as only one of these steps. */
const waitSteps = 10;

/**
 * A restored or recovered cluster takes over from its old cluster once. It first waits without a
 * leader, so that an old cluster that still works can claim it. Only after the wait does it call
 * itself the successor, which stops the old nodes.
 *
 * The log records the takeover: it is the first entry that the new cluster appends by itself. So a
 * restart during the wait repeats the wait, and every later member knows of the takeover.
 * A restored node is still blank while it waits, and `Bootstrapper` appends that entry.
 */
export class Takeover {
  private readonly stepMs: number;
  private stepsLeft = 0;

  constructor(
    private readonly driver: Driver,
    private readonly identity: ClusterIdentity,
    foundingWaitMs: number,
    private readonly closing: AbortSignal,
  ) {
    this.stepMs = (waitFactor * foundingWaitMs) / waitSteps;
  }

  get waitLeftMs(): number {
    return this.stepsLeft * this.stepMs;
  }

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

  /**
   * Begins the whole wait, unless the cluster has taken over. Call it before a step of the core,
   * which sets the election timer.
   */
  wait(): void {
    const { driver, delay } = this;
    const isRestored = driver.core.isBlank && driver.core.configuration.restored !== undefined;
    if (delay === null && !isRestored) return;
    const isCounting = this.stepsLeft > 0;
    this.stepsLeft = waitSteps;
    if (!isCounting) void this.countDown();
    if (delay === null) return;
    const message = `${driver.id} does not serve yet: ${delay}`;
    driver.tell({ type: 'founding-waits', why: 'listening', message });
  }

  private async countDown(): Promise<void> {
    const { core, clock } = this.driver;
    while (this.waitLeftMs > 0 && !this.closing.aborted) {
      core.postponeElections(clock.now() + this.waitLeftMs);
      await sleep(clock, this.stepMs, this.closing);
      this.stepsLeft--;
    }
  }
}
