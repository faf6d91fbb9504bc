import type { Restoration } from '../../node/state-machine.js';
import { StoredState } from '../stored-state.js';
import { snapshotReader } from './named-snapshot.js';

/**
 * For `readBackup`: decodes the states in a snapshot, and passes the other chunks to the store.
 * @param found gets the name of each state; null for the state of `replicate`, whose snapshot has no store
 */
export function checkStates(store: Restoration, found: (name: string | null) => void): Restoration {
  const state = (name: string | null) => new StoredState({}).restore(() => found(name), false);
  return snapshotReader({
    former: () => state(null),
    state,
    store: () => store,
    restored: () => undefined,
  });
}
