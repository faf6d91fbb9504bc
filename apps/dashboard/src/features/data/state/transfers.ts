import { connect, QuorateError } from '@quorate/client';
import { ManagedQueue, type QueueAddress } from '@quorate/job-admin';
import { type CheckedImport, exportLines, writeImport } from '@quorate/transfer';
import { leadsToSupervisor } from '../../../api/login.js';
import { clientOptions } from '../../../api/request.js';
import type { Cluster } from '../../../state/cluster.svelte.js';
import { download } from '../../../ui/download.js';
import type { Source } from './kv-api.js';

// The steps of a `Job`. A file is saved only when it is complete. Until then it is kept in blobs, which a browser can
// move to its disk.

const linesInBlob = 100;
/** The largest file that the page imports. It does not respond while it checks one. */
export const maxFileBytes = 20 * 1024 ** 2;

/** The page may not reach the addresses that the members publish. */
const clientOf = ({ address: { url } }: Source, others: readonly string[] = []) =>
  connect([url, ...others], { ...clientOptions(url), discover: false });
const fileName = (type: string) => `quorate-${new Date().toISOString().slice(0, 19)}.${type}`;

/**
 * A client that moves to another member if its node fails, so that a long job survives a failover.
 */
function clusterClientOf(source: Source, cluster: Cluster) {
  const { nodes } = cluster.present;
  const own = nodes.find(({ id }) => id === source.address.id);
  const others = nodes
    .filter((node) => node !== own && node.status?.clusterId === own?.status?.clusterId)
    .flatMap(({ id }) => cluster.addressOf(id)?.url ?? [])
    // A client sends its token in one way, and the supervisor needs another way than a node.
    .filter((url) => leadsToSupervisor(url) === leadsToSupervisor(source.address.url));
  return clientOf(source, others);
}

/** Yields the number of keys. */
export async function* importKeys(
  source: Source,
  cluster: Cluster,
  input: CheckedImport,
): AsyncGenerator<number> {
  const client = clusterClientOf(source, cluster);
  try {
    for await (const { imported, errors } of writeImport(client, input)) {
      yield imported;
      const inDoubt = errors.find(
        (one) => one instanceof QuorateError && one.outcome === 'unknown',
      );
      if (errors.length > 0) throw inDoubt ?? errors[0];
    }
  } finally {
    await client.close();
  }
}

/** Yields the number of keys. @param saved gets the file's size in bytes */
export async function* exportKeys(
  source: Source,
  cluster: Cluster,
  prefix: string,
  saved: (bytes: number) => void,
): AsyncGenerator<number> {
  const { consistency } = source;
  const parts: Blob[] = [];
  const lines: string[] = [];
  // A local export is the copy of one node.
  const client = consistency === 'local' ? clientOf(source) : clusterClientOf(source, cluster);
  try {
    for await (const line of exportLines(client, prefix, { consistency })) {
      if (lines.push(line) === linesInBlob) {
        yield parts.push(new Blob(lines.splice(0))) * linesInBlob;
      }
    }
  } finally {
    await client.close();
  }
  yield parts.length * linesInBlob + lines.length;
  const file = new Blob([...parts, ...lines]);
  download(file, fileName('jsonl'));
  saved(file.size);
}

/** Yields the number of jobs. @param counted gets the number of failed jobs at the start */
export async function* changeFailedJobs(
  source: Source,
  cluster: Cluster,
  queue: QueueAddress,
  change: 'retry' | 'remove',
  counted: (failed: number) => void,
): AsyncGenerator<number> {
  const client = clusterClientOf(source, cluster);
  try {
    const managed = new ManagedQueue(client, queue);
    counted(await managed.countFailed());
    yield* managed.changeFailed(change);
  } finally {
    await client.close();
  }
}

/** Yields the number of bytes. */
export async function* saveBackup(source: Source): AsyncGenerator<number> {
  const consistency = source.consistency === 'local' ? 'local' : 'linearizable';
  const { body } = await clientOf(source).backup({ consistency });
  const reader = body.getReader();
  const parts: Blob[] = [];
  let bytes = 0;
  try {
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      parts.push(new Blob([read.value.slice()]));
      yield (bytes += read.value.length);
    }
  } finally {
    await reader.cancel();
  }
  download(new Blob(parts), fileName('snapshot'));
}
