import type { LogStore, SnapshotStore } from '@quorate/raft';
import {
  type CoreOptions,
  FileLog,
  FileSnapshots,
  type NodeParts,
  type ProtocolRange,
  PROTOCOLS,
  RaftCore,
  type SnapshotPlace,
  type VolumeParts,
} from '@quorate/raft/internals';

/** The parts of the product that are tested. A planted fault replaces or changes one of them. */
export interface SystemUnderTest {
  core(options: CoreOptions): RaftCore;
  log(parts: VolumeParts): LogStore;
  snapshots(place: SnapshotPlace): SnapshotStore;
  /** Changes the other parts of a node before it starts. */
  change(parts: NodeParts<unknown>): void;
}

export const product: SystemUnderTest = {
  core: (options) => new RaftCore(options),
  log: (parts) => new FileLog(parts),
  snapshots: (place) => new FileSnapshots(place),
  change: () => undefined,
};

/**
 * The protocol versions of simulated nodes: those of the product, and an imagined next one. So a cluster always
 * has an older version to work with, even while the product speaks only one.
 */
export const allProtocols: ProtocolRange = {
  oldest: PROTOCOLS.oldest,
  newest: PROTOCOLS.newest + 1,
};

/** An imagined feature that a node has after the fault `upgrade`. */
export const nextFeature = 'next-version';
