import type { LogStore, SnapshotStore } from '@quorate/raft';
import {
  type CoreOptions,
  FileLog,
  FileSnapshots,
  type NodeParts,
  RaftCore,
  type SnapshotPlace,
  type VolumeParts,
} from '@quorate/raft/internals';

/** The parts of the product that are tested. A planted fault replaces or changes one of them. */
export interface Product {
  core(options: CoreOptions): RaftCore;
  log(parts: VolumeParts): LogStore;
  snapshots(place: SnapshotPlace): SnapshotStore;
  /** Changes the other parts of a node before it starts. */
  change(parts: NodeParts<unknown>): void;
}

export const product: Product = {
  core: (options) => new RaftCore(options),
  log: (parts) => new FileLog(parts),
  snapshots: (place) => new FileSnapshots(place),
  change: () => undefined,
};
