import type { Client, Written } from '@quorate/client';
import { hasCode, SnapshotTaken } from '@quorate/client/internals';

export interface BackupDownload {
  readonly body: ReadableStream<Uint8Array>;
  /** null if the node does not announce it. */
  readonly bytes: number | null;
}

/** A page without TLS has no `randomUUID`. */
const noKey = `quorate-backup-${crypto.getRandomValues(new Uint32Array(4)).join('-')}`;

/** Enough for a balancer that takes turns among this many nodes. */
const maxAttempts = 7;

/** Begins to download every write that was acknowledged before, or with `stale` whatever a node has. */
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
  const { index: minIndex } = await (stale ? takeSnapshot() : barrier(client));
  for (let attempt = 1; attempt <= maxAttempts; attempt++) {
    if (!stale) await client.getEntry(noKey, { minIndex });
    for (let node = 0; node < attempt; node++) await takeSnapshot();
    const { headers, body } = await client.download({ path: '/snapshot' });
    if (Number(headers.get('quorate-index')) >= minIndex) return { body, bytes: null };
    await body.cancel();
  }
  throw new Error(
    `The nodes have sent only snapshots from before entry ${minIndex}. Upgrade them, or name the leader itself with --url.`,
  );
}

/** Reads of these nodes name no index. Removing a key that does not exist names one, and changes no data. */
async function barrier(client: Client): Promise<Written> {
  // Without a quorum, this fails first, so the error does not speak of a write.
  await client.getEntry(noKey);
  return client.remove(noKey);
}
