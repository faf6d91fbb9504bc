import type { SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { memorySnapshots } from '../../storage/snapshots/memory-snapshots.js';
import type { NodeContext } from '../context.js';
import { type SnapshotOptions, withFirstCluster } from './snapshot-taker.js';
import { type FreezableApplier, StateReader } from './state-reader.js';

/**
 * Takes snapshots in memory after the volume is lost, so that the state can still be exported. They are not durable, so the
 * core never learns of them.
 */
export class RescueSnapshots {
  readonly store = memorySnapshots({ retain: 1 });
  private latest: SnapshotInfo | null = null;
  /** A state machine supports one snapshot at a time. */
  private previous: Promise<unknown>;

  constructor(
    private readonly options: Omit<SnapshotOptions, 'store'>,
    private readonly driver: Pick<NodeContext, 'id' | 'core' | 'clock' | 'tell'>,
    private readonly applier: FreezableApplier,
  ) {
    const identity = { nodeId: driver.id, incarnation: 'memory', clusterId: null };
    this.previous = this.store.open(identity);
  }

  /** Resolves with a snapshot that includes everything applied so far. */
  ask(): Promise<SnapshotInfo> {
    const taken = this.previous.then(() => this.take());
    this.previous = taken.catch(() => undefined);
    return taken;
  }

  private async take(): Promise<SnapshotInfo> {
    const { options, driver, applier } = this;
    if (applier.isHeld) {
      const message = `${driver.id} lost its volume while it installed a snapshot, so its state is incomplete. Back up another member.`;
      throw new StorageError('failed', message);
    }
    if (this.latest?.index === applier.appliedIndex) return this.latest;
    const meta = driver.core.snapshotMeta(applier.appliedIndex);
    const reader = new StateReader(options.machine, driver, applier);
    try {
      if (reader.isLive) await reader.readAhead();
      this.latest = await this.store.save(
        withFirstCluster(meta, options.identity.clusterId),
        reader,
      );
      return this.latest;
    } finally {
      reader.close();
    }
  }
}
