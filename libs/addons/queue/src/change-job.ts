import type { Client, Operation } from '@quorate/client';
import type { Layout } from './layout.js';
import { type JobKeys, StoredJobs } from './stored-jobs.js';
import { withinTimeLimit } from './time-limit.js';

/** The folders with the tickets of jobs that wait for a worker. */
export const pendingFolders = ['waiting', 'delayed', 'stalled'] as const;

interface Change {
  readonly id: string;
  /** The key of the job's ticket when it was last seen. If the ticket is still there, no search is needed. */
  readonly lastKey?: string | undefined;
  readonly folders: readonly string[];
  readonly replacement: (keys: JobKeys) => Operation[];
}

/** If the job is in one of the folders, one transaction removes its keys and writes the replacement. */
export function changeJob(db: Client, layout: Layout, change: Change): Promise<boolean> {
  const { id, lastKey, folders, replacement } = change;
  return withinTimeLimit(db, async (deadline) => {
    for (;;) {
      const keys = await new StoredJobs(db, layout).find(id, deadline, lastKey);
      if (keys === null) return false;
      const { data, status } = keys;
      if (!folders.includes(status ? layout.folderOf(status.key) : 'failed')) return false;
      const entries = status ? [data, status] : [data];
      const unchanged = entries.map(({ key, index }) => ({ key, index }));
      const removals = entries.map(({ key }) => ({ type: 'remove', key }) as const);
      const then = [...removals, ...replacement(keys)];
      if ((await db.txn({ if: unchanged, then }, deadline.terms())).succeeded) return true;
    }
  });
}
