import type { Client, Written } from '@quorate/client';
import { hasCode, SnapshotTaken } from '@quorate/client/internals';

export interface BackupDownload {
  readonly body: ReadableStream<Uint8Array>;
  /** The size of the backup, or null if the node does not announce it. */
  readonly bytes: number | null;
}

/** A key that does not exist. It avoids `randomUUID`, which browsers offer only to pages with TLS. */
const unusedKey = `quorate-backup-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;

/** With this many attempts, the download succeeds behind a round-robin load balancer with as many nodes. */
const maxAttempts = 7;

/** Begins to download a backup with every write that was acknowledged before this call. With `stale`, the backup may lack recent writes. */
export async function downloadBackup(client: Client, stale: boolean): Promise<BackupDownload> {
  try {
    return await client.backup({ consistency: stale ? 'local' : 'linearizable' });
  } catch (error) {
    if (!hasCode(error, 'not-found')) throw error;
    return downloadSnapshot(client, stale);
  }
}

/**
 * For nodes without `GET /backup`. Behind a load balancer, each request may reach another node, so only the index of a
 * snapshot proves that it is recent enough.
 */
async function downloadSnapshot(client: Client, stale: boolean): Promise<BackupDownload> {
  const takeSnapshot = () => client.request({ method: 'POST', path: '/snapshot' }, SnapshotTaken);
  const { index: minIndex } = await (stale ? takeSnapshot() : currentIndex(client));
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    if (!stale) await client.getEntry(unusedKey, { minIndex });
    for (let node = 0; node < attempt; node++) await takeSnapshot();
    const { headers, body } = await client.download({ path: '/snapshot' });
    if (Number(headers.get('quorate-index')) >= minIndex) return { body, bytes: null };
    await body.cancel();
  }
  throw new Error(
    `The nodes have sent only snapshots from before entry ${minIndex}. Upgrade them, or name the leader itself with --url.`,
  );
}

/** Returns an index after all acknowledged writes. Older nodes return no index for a read, so this removes a key that does not exist. */
async function currentIndex(client: Client): Promise<Written> {
  // Without a quorum, this read fails first, so the user gets no error about a write that may have been applied.
  await client.getEntry(unusedKey);
  return client.remove(unusedKey);
}
