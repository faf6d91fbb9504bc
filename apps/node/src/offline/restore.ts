import { createReadStream } from 'node:fs';
import { resolve } from 'node:path';
import { RaftError, RaftNode } from '@quorate/raft';
import { type NodeConfig, storesOf } from '@quorate/settings';
import { refuseFolder } from '@quorate/system';
import type { Report } from './report.js';

/**
 * Puts the data of a backup, or of a volume's snapshot file, on this node's empty volume. The node founds a new cluster with it when it starts.
 * @param file `-` is standard input
 * @param address peer address of the node in the new cluster. Default: the address recorded in the snapshot
 */
export async function restore(config: NodeConfig, file: string, address?: string): Promise<Report> {
  checkListed(config);
  const name = file === '-' ? 'standard input' : file;
  const volume = `The volume is ${resolve(config.volumeDir)}.`;
  const restored = await RaftNode.restore({
    id: config.id,
    ...(address !== undefined && { address }),
    fallbackAddress: config.raft.address,
    ...storesOf(config),
    source: chunksOf(file),
    name,
  }).catch((cause: unknown) => {
    if (!(cause instanceof RaftError && cause.code === 'already-bootstrapped')) throw cause;
    throw new Error(`${cause.message} ${volume}`, { cause });
  });
  const data = `the data from ${name}.\nIt includes the writes up to entry ${restored.index}, and no later ones. ${volume}`;
  const text =
    config.initialMembers.length > 1
      ? `${config.id} has ${data}\n${listedSteps(config, restored.formerMembers)}`
      : `${config.id} is the first member of a new cluster, at ${restored.address}, with ${data}\n` +
        `Start this node. Then join nodes with empty volumes to it.\n`;
  return { facts: { id: config.id, ...restored }, text };
}

/** The listed nodes would bootstrap a cluster without the restored data. */
function checkListed({ id, initialMembers }: NodeConfig): void {
  const listed = initialMembers.map((member) => member.id);
  if (listed.length === 0 || listed.includes(id)) return;
  throw new Error(
    `RAFT_INITIAL_MEMBERS has ${listed.join(', ')}, but not ${id}, so the new cluster would not get the data. Nothing was changed. Correct RAFT_NODE_ID or the list.`,
  );
}

/** The list decides who founds the cluster. A node in it that no longer exists would keep all others waiting. */
function listedSteps({ initialMembers }: NodeConfig, formerMembers: readonly string[]): string {
  const listed = initialMembers.map(({ id }) => id);
  const differs = listed.toSorted().join() !== formerMembers.toSorted().join();
  return [
    `Start all nodes of RAFT_INITIAL_MEMBERS, each with an empty volume or with this backup: ${listed.join(', ')}. They form one new cluster when all of them run.`,
    ...(differs ? [`The backup was taken with other members: ${formerMembers.join(', ')}.`] : []),
    'If the list does not name the current machines, correct it on all nodes first. `quorate init` does that with --add, --retire, --move or --update, and with --cluster-is-gone if it asks for the old cluster. The restore need not be repeated.',
    '',
  ].join('\n');
}

/** Opens the file only when it is read. An earlier error would not reach a caller and would end the process. */
async function* chunksOf(file: string): AsyncGenerator<Uint8Array> {
  try {
    if (file !== '-') refuseFolder(file);
    yield* (file === '-' ? process.stdin : createReadStream(file)) as AsyncIterable<Buffer>;
  } catch (cause) {
    throw new Error(`Cannot read the backup ${file}: ${String(cause)}. Nothing was changed.`, {
      cause,
    });
  }
}
