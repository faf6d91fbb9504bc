import { messageOf } from '../../any-error.js';
import type { Entry, NodeId } from '../../core/entry.js';
import { RaftLog } from '../../core/log.js';
import { RaftError } from '../../errors.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import type { RaftNodeOptions } from '../options.js';
import { Replica } from '../../replica/sessions/replica.js';
import { type OpenedVolume, openVolume } from './open-volume.js';
import { SnapshotIo, type SnapshotMachine } from './snapshot-io.js';

/**
 * Completes a recovery: applies the whole log, and saves the state as a snapshot at the index that the recovery has chosen
 * (storage/recovery/index-gap.ts). A log cannot have a gap, and the recovery itself has no state machine. Returns any
 * other volume as it is.
 */
export async function skipIndexes<Result>(
  volume: OpenedVolume,
  options: RaftNodeOptions<Result>,
  snapshots: SnapshotStore,
  stateMachine: SnapshotMachine,
): Promise<OpenedVolume> {
  const { stored, snapshot } = volume;
  const log = new RaftLog(stored.entries, stored.base, snapshot?.configuration);
  const { configuration, lastIndex, lastTerm } = log;
  const index = configuration.recovery?.continuesAfter ?? 0;
  const isAlone = configuration.members.every(({ id }) => id === options.id);
  if (index <= lastIndex || configuration.index !== lastIndex || !isAlone) return volume;

  const replica = new Replica({ ...options, tell: () => undefined });
  const machine = replica.snapshots(stateMachine);
  if (snapshot !== null) {
    await new SnapshotIo(machine, snapshots, options.log).restore(snapshot);
    replica.restored(snapshot.configuration);
  }
  for (const entry of log.between((snapshot?.index ?? 0) + 1, lastIndex)) {
    try {
      replica.apply(entry);
    } catch (cause) {
      throw applyFailure(options.id, entry, cause);
    }
  }
  // Opened without the state of the log, the store allows a snapshot that is ahead of the log.
  await snapshots.close();
  await snapshots.open(stored.identity);
  await snapshots.save({ index, term: lastTerm, configuration }, machine.snapshot());
  await snapshots.close();
  await options.log.close();
  return openVolume(options.id, options.log, snapshots);
}

function applyFailure(id: NodeId, { index, term }: Entry, cause: unknown): RaftError {
  const message = `${id} cannot start, because the state machine at entry ${index} of term ${term} threw: ${messageOf(cause)}`;
  const entry = { index, term };
  return new RaftError('stopped', message, { outcome: 'unknown', retryable: false, cause, entry });
}
