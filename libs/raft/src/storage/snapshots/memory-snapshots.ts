import { checkOptions, type OptionNames } from '../../check-options.js';
import { MemoryFiles } from '../files/memory-files.js';
import type { SnapshotStore } from '../snapshot-store.js';
import { FileSnapshots } from './file-snapshots.js';

/** Options of a snapshot store in memory. */
export interface MemorySnapshotsOptions {
  /** Number of snapshots to keep, 1 or more. Those being read are kept in addition. Default 2. */
  readonly retain?: number;
}

/**
 * A snapshot store in memory, for tests, examples and simulations. It keeps its content when it is closed
 * and opened again, but only as long as the process runs.
 */
export function memorySnapshots(options: MemorySnapshotsOptions = {}): SnapshotStore {
  const known: OptionNames<MemorySnapshotsOptions> = { retain: true };
  checkOptions('memorySnapshots', options, known);
  const { retain = 2 } = options;
  return new FileSnapshots({ dir: '/memory', files: new MemoryFiles(), retain });
}
