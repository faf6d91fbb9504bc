import type { Entry, NodeId, Term } from '../../core/entry.js';
import { RaftLog } from '../../core/log.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { type FailedEntry, RaftError } from '../../errors.js';
import { type AsyncRestoration, restorationStep } from '../../replica/async-methods.js';
import { failureAt, Replica } from '../../replica/sessions/replica.js';
import type { LogStore, StoredState } from '../../storage/log-store.js';
import { reconcile } from '../../storage/reconcile.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import type { RaftNodeOptions } from '../../driver/options.js';
import type { SnapshotMachine } from '../../replica/state-machine.js';

/** The state from which a node starts: its log, and the latest snapshot. */
export interface OpenedVolume {
  readonly stored: StoredState;
  readonly snapshot: SnapshotInfo | null;
  /** The term of the log, if it was older than that of the snapshot. */
  readonly olderTerm?: Term;
}

/**
 * Opens the log and the snapshots. After a crash between two writes they may not match, so it makes the log continue at
 * the latest snapshot.
 * @throws StorageError. Then both are closed again.
 */
export async function openVolume(
  id: NodeId,
  log: LogStore,
  snapshots: SnapshotStore | undefined,
): Promise<OpenedVolume> {
  const found = await log.open(id);
  try {
    const { identity, hardState, base, entries } = found;
    const { term } = hardState;
    const end = { term, lastIndex: base.index + entries.length };
    const snapshot = (await snapshots?.open(identity, end)) ?? null;
    const { stored, write } = reconcile(found, snapshot);
    if (write !== null) await log.write([write]);
    const isOlder = stored.hardState.term > term;
    return { stored, snapshot, ...(isOlder ? { olderTerm: term } : {}) };
  } catch (error) {
    await Promise.allSettled([snapshots?.close(), log.close()]);
    throw error;
  }
}

/** Restores the state machine before the node starts. @throws errors of the store and of the state machine */
export async function restoreState(
  machine: SnapshotMachine,
  store: SnapshotStore,
  snapshot: SnapshotInfo,
): Promise<void> {
  const state: AsyncRestoration = machine.restore();
  for await (const chunk of store.load(snapshot)) await restorationStep(state.write(chunk));
  await restorationStep(state.finish());
}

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
    await restoreState(machine, snapshots, snapshot);
    replica.restored(snapshot.configuration);
  }
  for (const entry of log.between((snapshot?.index ?? 0) + 1, lastIndex)) {
    try {
      replica.apply(entry);
    } catch (cause) {
      throw applyFailure(options.id, entry, cause, replica.skipCommands);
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

function applyFailure(
  id: NodeId,
  failed: Entry,
  cause: unknown,
  skipped: readonly FailedEntry[],
): RaftError {
  const message = `${id} cannot start, because ${failureAt(failed, cause, skipped)}`;
  const entry = { index: failed.index, term: failed.term };
  return new RaftError('stopped', message, { outcome: 'unknown', retryable: false, cause, entry });
}
