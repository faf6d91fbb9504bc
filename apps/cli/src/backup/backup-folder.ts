import { hash } from 'node:crypto';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '../errors.js';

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
  await mkdir(folder, { mode: 0o700 }).catch((error: unknown) => {
    if (!hasCode(error, 'EEXIST')) throw error;
  });
}

/**
 * Keeps `newest` and the `keep - 1` backups before it, and removes the earlier ones of the same cluster.
 *
 * The log index decides what is earlier, because a clock can be set back. A run removes only what is earlier than its
 * own backup, so runs at the same time need no lock: none of them can remove the latest.
 * @returns the removed names, and the number of backups of other clusters
 */
export async function removeOldBackups(folder: string, newest: string, keep: number) {
  const entries = await readdir(folder, { withFileTypes: true });
  const backups = entries.flatMap((entry) => (entry.isFile() ? (parseName(entry.name) ?? []) : []));
  const ofCluster = backups
    .filter(({ cluster }) => cluster === parseName(newest)?.cluster)
    .toSorted((a, b) => b.index - a.index || (a.name < b.name ? 1 : -1))
    .map(({ name }) => name);
  const position = ofCluster.indexOf(newest);
  const removed = position === -1 ? [] : ofCluster.slice(position + keep);
  for (const name of removed) await rm(join(folder, name), { force: true });
  return { removed, ofOtherClusters: backups.length - ofCluster.length };
}

function parseName(name: string): Named | null {
  const [, cluster, index] = namePattern.exec(name) ?? [];
  return cluster === undefined ? null : { name, cluster, index: Number(index) };
}
