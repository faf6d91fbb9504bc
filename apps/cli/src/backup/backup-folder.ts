import { hash } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasCode, messageOf } from '../errors.js';
import { checkChecksums } from './check-backup.js';
import { refuseMissingFolder } from './create-file.js';

/** What the name of a backup in a folder says. */
interface Named {
  readonly name: string;
  /** Its date and hour. */
  readonly hour: string;
  readonly cluster: string;
  readonly index: number;
}

const namePattern = /^quorate-(\d{8}T\d\d)\d{4}Z-([\da-f]{8})-(\d+)\.snapshot$/;

/**
 * For example `quorate-20260131T030000Z-5e0a91c4-1207.snapshot`. Two backups with one name have the same content.
 * @param origin is equal for the backups of one cluster
 */
export function datedName(time: Date, origin: string, index: number): string {
  const date = time.toISOString().replaceAll(/[-:]|\.\d+/g, '');
  return `quorate-${date}-${hash('sha256', origin).slice(0, 8)}-${index}.snapshot`;
}

/** Creates no parent, because a missing one may be a disk that is not mounted. */
export async function createFolder(folder: string): Promise<void> {
  refuseMissingFolder(dirname(folder));
  await mkdir(folder, { mode: 0o700 }).catch((error: unknown) => {
    if (!hasCode(error, 'EEXIST')) throw error;
  });
}

/**
 * Keeps the `keep` whole backups up to `newest`. So that quick runs do not use up the history, also keeps the last backup of
 * each of the last `keep` hours that have one. Removes the other earlier backups of the same cluster.
 *
 * The log index decides what is earlier, because a clock can be set back. A run removes only what is earlier than its
 * own backup, so runs at the same time need no lock: none of them can remove the latest.
 * @returns the removed names, the faults of backups that were not counted, and the number of backups of other clusters
 */
export async function removeOldBackups(folder: string, newest: string, keep: number) {
  const entries = await readdir(folder, { withFileTypes: true });
  const backups = entries.flatMap((entry) => (entry.isFile() ? (parseName(entry.name) ?? []) : []));
  const ofCluster = backups
    .filter(({ cluster }) => cluster === parseName(newest)?.cluster)
    .toSorted((a, b) => b.index - a.index || (a.name < b.name ? 1 : -1));
  const position = ofCluster.findIndex(({ name }) => name === newest);
  const upToNewest = position === -1 ? [] : ofCluster.slice(position);
  const { surplus: removed, faults } = await surplusOf(folder, upToNewest, keep);
  for (const name of removed) await rm(join(folder, name), { force: true });
  return { removed, faults, ofOtherClusters: backups.length - ofCluster.length };
}

/**
 * Reads only the backups that stay, and none if too few exist to remove one.
 * @param backups the latest first, which is already checked
 */
async function surplusOf(folder: string, backups: readonly Named[], keep: number) {
  const surplus: string[] = [];
  const faults: string[] = [];
  if (backups.length <= keep) return { surplus, faults };
  const hours = new Set<string>();
  let whole = 0;
  for (const { name, hour } of backups) {
    if (whole >= keep && (hours.has(hour) || hours.size >= keep)) {
      surplus.push(name);
      continue;
    }
    try {
      if (whole > 0) await checkChecksums(join(folder, name));
      whole++;
      hours.add(hour);
    } catch (error) {
      // Another run may have removed it.
      if (!hasCode(error, 'ENOENT')) {
        faults.push(`${name} stays, but does not count for --keep: ${messageOf(error)}`);
      }
    }
  }
  return { surplus, faults };
}

function parseName(name: string): Named | null {
  const [, hour = '', cluster, index] = namePattern.exec(name) ?? [];
  return cluster === undefined ? null : { name, hour, cluster, index: Number(index) };
}
