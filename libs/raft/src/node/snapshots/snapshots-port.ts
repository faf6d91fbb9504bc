import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import type { Ending } from '../ending.js';
import type { SnapshotAttempt } from '../event.js';

/** What the taker and the restorer may ask of `Snapshots`. */
export interface SnapshotsPort {
  /** The state was replaced by this snapshot, and entries after it may be applied. */
  restored(snapshot: SnapshotInfo): void;
  /** The state cannot be restored, so the node has to stop. */
  broken(cause: unknown): void;
  failed(attempt: SnapshotAttempt, error: unknown): void;
  /** The metadata of a snapshot of the present state. null while the state is being replaced. */
  present(): SnapshotMeta | null;
  /** Saves the present state. */
  save(meta: SnapshotMeta, ending: Ending<SnapshotInfo>): void;
  taken(snapshot: SnapshotInfo): void;
}
