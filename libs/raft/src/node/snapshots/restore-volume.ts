import { checkOptions, type OptionNames } from '../../check-options.js';
import { formerMembersOf, noConfiguration, withFeatures } from '../../core/configuration.js';
import type { LogIndex, NodeId } from '../../core/entry.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { RaftError } from '../../errors.js';
import type { LogStore, StoredState } from '../../storage/log-store.js';
import { indexAfterGap } from '../../storage/recovery/index-gap.js';
import {
  addressProblem,
  type OwnAddress,
  ownAddressOf,
} from '../../storage/recovery/own-address.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import { ChunkQueue } from '../../storage/snapshots/chunk-queue.js';
import { FileSnapshots } from '../../storage/snapshots/file-snapshots.js';
import { checkId } from '../../driver/settings.js';
import { imported, readExport } from '../../driver/snapshots/snapshot-stream.js';

/** The source and the target of a restore. */
export interface RestoreOptions extends OwnAddress {
  readonly id: NodeId;
  /** An empty log. */
  readonly log: LogStore;
  readonly snapshots: SnapshotStore;
  /** The bytes from `exportSnapshot`, for example the read stream of a file. A file of `fileSnapshots` is accepted too. */
  readonly source: AsyncIterable<Uint8Array>;
  /** What errors call the source, for example the name of its file. */
  readonly name?: string;
}

const restoreOptions: OptionNames<RestoreOptions> = {
  id: true,
  log: true,
  snapshots: true,
  source: true,
  name: true,
  address: true,
  fallbackAddress: true,
};
const passToOpen = 'Pass it to RaftNode.open instead.';
const restoreAdvice = { attributes: passToOpen, initialMembers: passToOpen };

/** The result of a restore. */
export interface RestoredVolume {
  /** The address of the node in the new cluster's configuration, `host:port`. */
  readonly address: string;
  /** The members of the old cluster when the snapshot was taken. The new cluster does not depend on them. */
  readonly formerMembers: readonly NodeId[];
  /** The last entry of the old cluster that the restored state includes. */
  readonly index: LogIndex;
}

/**
 * Puts the state of an exported snapshot on an empty volume, at an index far above those of the old cluster. When the node
 * is opened, it founds a new cluster with that state: together with its initial members, or alone if it has none.
 * The whole source is read into memory.
 * @throws RaftError `already-bootstrapped`, `invalid-argument`: no cluster was created; StorageError
 */
export async function restoreVolume(options: RestoreOptions): Promise<RestoredVolume> {
  checkOptions('RaftNode.restore', options, restoreOptions, restoreAdvice);
  const { id, log, snapshots } = options;
  checkId('id', id);
  checkAddresses(options);
  const checked = snapshots instanceof FileSnapshots ? await readWithoutStore(options) : null;
  const stored = await log.open(id);
  try {
    mustBeBlank(stored);
    await snapshots.open(stored.identity);
    const { backup, chunks } = checked ?? (await readThroughStore(options));
    const address = ownAddressOf(id, options, backup.configuration.members);
    if (address === null) throw invalid(`address is missing: the snapshot records none for ${id}.`);
    const base = { index: indexAfterGap(backup.index, Date.now()), term: backup.term };
    const { firstClusterId } = backup.configuration;
    const configuration = withFeatures(
      {
        ...noConfiguration,
        ...(firstClusterId !== undefined && { firstClusterId }),
        restored: { backup: backup.id, address },
        formerMembers: formerMembersOf(backup.configuration),
      },
      backup.configuration.features,
    );
    await snapshots.save({ ...base, configuration }, chunks);
    const hardState = { term: base.term, votedFor: null };
    await log.write([{ id: 0, hardState, base, commit: base.index, entries: [] }]);
    const formerMembers = backup.configuration.members.map((member) => member.id);
    return { address, formerMembers, index: backup.index };
  } finally {
    await Promise.allSettled([snapshots.close(), log.close()]);
  }
}

interface Contents {
  readonly backup: SnapshotInfo;
  readonly chunks: ChunkQueue;
}

/** Touches no volume, so a damaged source leaves nothing behind. */
async function readWithoutStore({ source, name = 'source' }: RestoreOptions): Promise<Contents> {
  const chunks = new ChunkQueue();
  return { backup: await readExport(source, name, (chunk) => chunks.push(chunk)), chunks };
}

/** An application's own store has its own format, which only that store can read. */
async function readThroughStore({ source, snapshots }: RestoreOptions): Promise<Contents> {
  const backup = await imported(snapshots, source);
  const chunks = new ChunkQueue();
  for await (const chunk of snapshots.load(backup)) chunks.push(chunk);
  return { backup, chunks };
}

function checkAddresses(options: OwnAddress): void {
  const problem = addressProblem(options);
  if (problem !== null) throw invalid(`${problem}.`);
}

function invalid(message: string): RaftError {
  return new RaftError('invalid-argument', message, { outcome: 'not-applied', retryable: false });
}

function mustBeBlank({ identity, hardState, base, entries }: StoredState): void {
  const { nodeId, clusterId, incarnation } = identity;
  const isBlank = hardState.term === 0 && base.index === 0 && entries.length === 0;
  // An attempt to found a cluster may have stopped after it had stored the cluster id.
  if (isBlank && (clusterId === null || clusterId === incarnation)) return;
  throw new RaftError(
    'already-bootstrapped',
    `the volume of ${nodeId} already contains data. Nothing was changed. Move its files aside, and restore into the empty volume. Keep them until you have checked the restored data.`,
    { outcome: 'not-applied', retryable: false },
  );
}
