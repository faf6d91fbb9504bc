import { messageOf } from '../../any-error.js';
import type { Scan, ScanResult } from '../../driver/snapshots/state-scanner.js';
import { RaftError, refusal } from '../../errors.js';
import { comparedChunks } from '../../replica/checked-snapshots.js';
import { partsOf, type RaftNode } from '../raft-node.js';
import { noSnapshots } from './own-snapshots.js';

/**
 * Reads the bytes by which replicas are compared, when the node has applied exactly `scan.index`.
 * @throws RaftError `aborted`, `stopped`, `storage-fault`; `invalid-argument` if the state machine
 * has no snapshots, or throws
 */
export async function scanState<Result>(node: RaftNode<Result>, scan: Scan): Promise<ScanResult> {
  const { driver, options } = partsOf(node);
  const { stateMachine: machine } = options;
  if (driver.snapshots === null) throw noSnapshots();
  // The promise of stable snapshots does not cover `canonicalState`.
  const hasStableSnapshots =
    machine.hasStableSnapshots === true && machine.raftExtensions?.canonicalState === undefined;
  const source = { hasStableSnapshots, snapshot: () => comparedChunks(machine) };
  return driver.snapshots.scanner.scan(source, scan).catch((cause: unknown) => {
    const call = { timeoutMs: scan.waitMs, outcome: 'not-applied' } as const;
    if (scan.signal.aborted) throw driver.failures.aborted(call, cause);
    if (cause instanceof RaftError) throw cause;
    throw refusal('invalid-argument', `the state machine cannot be read: ${messageOf(cause)}`);
  });
}
