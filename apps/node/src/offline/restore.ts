import { createReadStream } from 'node:fs';
import { type Config, storesOf } from '@quorate/embed/internals';
import { RaftNode } from '@quorate/raft';
import type { Report } from './report.js';

/**
 * Puts the data of a backup on this node's empty volume. The node founds a new cluster with it when it starts.
 * @param address peer address of the node in the new cluster. Default: the address recorded in the snapshot
 */
export async function restore(config: Config, file: string, address?: string): Promise<Report> {
  const restored = await RaftNode.restore({
    id: config.id,
    ...(address !== undefined && { address }),
    fallbackAddress: config.raft.address,
    ...storesOf(config),
    source: chunksOf(file),
    name: file,
  });
  const text =
    config.initialMembers.length > 1
      ? `${config.id} has the data from ${file}.\n` +
        `Start all nodes of RAFT_INITIAL_MEMBERS, each with an empty volume or with this backup. They form one new cluster.\n`
      : `${config.id} is the first member of a new cluster, at ${restored.address}, with the data from ${file}.\n` +
        `Start this node. Then join nodes with empty volumes to it.\n`;
  return { facts: { id: config.id, ...restored }, text };
}

/** Opens the file only when it is read. An earlier error would not reach a caller and would end the process. */
async function* chunksOf(file: string): AsyncGenerator<Uint8Array> {
  try {
    yield* createReadStream(file) as AsyncIterable<Buffer>;
  } catch (cause) {
    throw new Error(`Cannot read the backup ${file}: ${String(cause)}. Nothing was changed.`, {
      cause,
    });
  }
}
