import type { SnapshotInfo } from '../../core/snapshot.js';
import { type AsyncRestoration, restorationStep } from '../../replica/async-methods.js';
import { ImageReader } from '../../replica/sessions/session-snapshot.js';
import type { Restoration } from '../../replica/state-machine.js';
import type { Deadlines } from '../../replica/time/deadlines.js';
import { readExport } from '../../driver/snapshots/snapshot-stream.js';

/**
 * Checks the bytes from `exportSnapshot` without a node, and gives the state machine's chunks to `state`. They must
 * come from a node with `fileSnapshots` or `memorySnapshots`.
 * @param name what errors call the source, for example the name of its file
 * @param deadlines is filled with the state machine's deadlines, whose `leftMs` is then that at the time of the backup
 * @throws RaftError `invalid-argument` if it is not an exported snapshot; StorageError `corrupt`; what `state` throws
 */
export async function readBackup(
  source: AsyncIterable<Uint8Array>,
  state: Restoration,
  name = 'source',
  deadlines?: Deadlines,
): Promise<SnapshotInfo> {
  const saved = deadlines?.restore();
  // Only the application can decode the results that sessions keep.
  const results = { encode: () => new Uint8Array(), decode: () => null };
  const sessions = new ImageReader<null>(results, (deadline) => saved?.add(deadline));
  const machine: AsyncRestoration = state;
  const snapshot = await readExport(source, name, (chunk) =>
    sessions.wantsMore ? sessions.write(chunk) : restorationStep(machine.write(chunk)),
  );
  const { clusterTime } = sessions.finish();
  saved?.finish(clusterTime);
  await restorationStep(machine.finish());
  return snapshot;
}
