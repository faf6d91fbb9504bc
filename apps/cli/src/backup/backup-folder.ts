import { hash } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { hasCode, messageOf } from '../errors.js';
import { checkChecksums } from './check-backup.js';
import { refuseMissingFolder } from './create-file.js';

/** What the name of a backup in a folder says. */
interface Named {
  readonly name: string;
  readonly cluster: string;
  readonly index: number;
}

const namePattern = /^quorate-\d{8}T\d{6}Z-([\da-f]{8})-(\d+)\.snapshot$/;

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
 * Keeps `newest` and the `keep - 1` whole backups before it, and removes the earlier ones of the same cluster.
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
    .toSorted((a, b) => b.index - a.index || (a.name < b.name ? 1 : -1))
    .map(({ name }) => name);
  const position = ofCluster.indexOf(newest);
  const earlier = position === -1 ? [] : ofCluster.slice(position + 1);
  const { surplus: removed, faults } = await surplusOf(folder, earlier, keep - 1);
  for (const name of removed) await rm(join(folder, name), { force: true });
  return { removed, faults, ofOtherClusters: backups.length - ofCluster.length };
}

/** The names after the first `wanted` whole backups. Reads only those that stay, and only while one could be removed. */
async function surplusOf(folder: string, names: readonly string[], wanted: number) {
  const faults: string[] = [];
  let whole = 0;
  for (const [position, name] of names.entries()) {
    if (whole === wanted) return { surplus: names.slice(position), faults };
    if (names.length - position <= wanted - whole) break;
    try {
      await checkChecksums(join(folder, name));
      whole++;
    } catch (error) {
      // Another run may have removed it.
      if (!hasCode(error, 'ENOENT')) {
        faults.push(`${name} stays, but does not count for --keep: ${messageOf(error)}`);
      }
    }
  }
  return { surplus: [], faults };
}

function parseName(name: string): Named | null {
  const [, cluster, index] = namePattern.exec(name) ?? [];
  return cluster === undefined ? null : { name, cluster, index: Number(index) };
}
