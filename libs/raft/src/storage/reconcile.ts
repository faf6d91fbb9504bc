import type { LogWrite } from '../core/effects.js';
import type { LogBase } from '../core/snapshot.js';
import { StorageError } from '../errors.js';
import type { StoredState } from './log-store.js';
import { afterDamage, missing } from './storage-fault.js';

/**
 * Makes the log continue at the latest snapshot. The two may not match after a crash between their writes.
 * If the log does not hold the snapshot's last entry, it ends before that entry or differs from what was
 * committed. Then all of its entries are dropped (paper figure 13), and its term is at least the snapshot's.
 * The caller has to store the returned write.
 * @throws StorageError `corrupt` when entries between the two are missing
 */
export function reconcile(
  stored: StoredState,
  snapshot: LogBase | null,
): { readonly stored: StoredState; readonly write: LogWrite | null } {
  checkStart(stored, snapshot);
  if (snapshot === null || holds(stored, snapshot)) return { stored, write: null };
  const { index, term } = snapshot;
  const base = { index, term };
  // The node cannot have voted in a term that its disk does not know: a vote is sent when it is durable.
  const raised = stored.hardState.term < term ? { term, votedFor: null } : null;
  const hardState = raised ?? stored.hardState;
  return {
    stored: { ...stored, hardState, base, commitIndex: index, entries: [] },
    write: { id: 0, hardState: raised, base, commit: index, entries: [] },
  };
}

/**
 * Checks that the snapshot covers everything before the log's first entry. The log alone does not show
 * whether its first file was compacted or lost.
 * @throws StorageError `corrupt`, naming what is missing.
 */
export function checkStart(
  { base, droppedFile }: Pick<StoredState, 'base' | 'droppedFile'>,
  snapshot: LogBase | null,
): void {
  const covered = snapshot?.index ?? 0;
  if (base.index <= covered) return;
  const evidence =
    `the log starts after entry ${base.index}, and ` +
    (snapshot === null ? 'there is no snapshot' : `the latest snapshot ends at entry ${covered}`);
  if (droppedFile !== undefined) throw missing(droppedFile, evidence);
  throw new StorageError('corrupt', `A snapshot is missing: ${evidence}. ${afterDamage}`);
}

function holds({ base, entries }: StoredState, { index, term }: LogBase): boolean {
  const termInLog = index === base.index ? base.term : entries.at(index - base.index - 1)?.term;
  return termInLog === term;
}
