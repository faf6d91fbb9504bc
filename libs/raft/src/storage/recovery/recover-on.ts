import {
  encodeConfiguration,
  formerMembersOf,
  withFeatures,
  type Member,
} from '../../core/configuration.js';
import type { LogWrite } from '../../core/effects.js';
import type { NodeId } from '../../core/entry.js';
import { StorageError } from '../../errors.js';
import { join } from '../../platform.js';
import { readIfThere } from '../files/if-there.js';
import { replaceFile } from '../files/replace-file.js';
import type { VolumeFiles } from '../files/volume-files.js';
import { reconcile } from '../reconcile.js';
import type { SnapshotStore } from '../snapshot-store.js';
import { attempt } from '../storage-fault.js';
import { readIdentity, writeIdentity } from '../volume/identity.js';
import { noNotes, writeNotes } from '../volume/notes.js';
import { openVolume, stateOf, type Volume, type VolumeParts } from '../volume/volume.js';
import { indexAfterGap } from './index-gap.js';
import { addressProblem, ownAddressOf, type OwnAddress } from './own-address.js';
import { planOf, type RecoveryPlan } from './plan.js';

/** The node to recover. It must not be running. */
export interface RecoveryOptions {
  /** The volume's directory, as it was given to `fileLog`. */
  readonly dir: string;
  /** The node's snapshot store, if it has one. It must not be open. */
  readonly snapshots?: SnapshotStore;
  readonly id: NodeId;
}

/** The node to recover, and its properties in the new cluster. */
export interface RecoverOptions extends RecoveryOptions, OwnAddress {
  /** Why the recovery is necessary. Stored in its record. */
  readonly reason: string;
  /** The application's attributes of the node. Default: its attributes in the last configuration. */
  readonly attributes?: Readonly<Record<string, string>>;
}

/** `recoverVolume` on any file system, with the given time and new cluster id. */
export async function recoverOn(
  parts: VolumeParts,
  options: Omit<RecoverOptions, 'dir'>,
  { at, clusterId }: { readonly at: string; readonly clusterId: string },
): Promise<RecoveryRecord> {
  const { files, dir } = parts;
  const { id, reason } = options;
  if (reason.trim() === '') {
    throw new StorageError('failed', `the recovery of ${id} needs a reason. Nothing was changed.`);
  }
  const problem = addressProblem(options);
  if (problem !== null) throw new StorageError('failed', problem);
  return withVolume(parts, options, async ({ volume, plan, write }) => {
    const address = ownAddressOf(id, options, plan.members);
    if (address === null) {
      throw new StorageError(
        'failed',
        `the last configuration has no address of ${id}. Nothing was changed. Give its address.`,
      );
    }
    const recovery = { at, reason, nodeId: id, address, newClusterId: clusterId };
    const record: RecoveryRecord = { ...plan, ...recovery };
    await appendRecord(files, dir, record);
    // The new cluster id must be durable before the new configuration. Otherwise, after a crash, the node could
    // elect itself in the old cluster while other members still run.
    await writeIdentity(files, dir, { ...volume.identity, clusterId });
    if (volume.notes !== null) await writeNotes(files, dir, noNotes);
    const configured = aloneInNextTerm(record, memberOf(record, volume, options.attributes));
    await volume.writer.append(write === null ? [configured] : [write, configured]);
    return record;
  });
}

interface LockedVolume {
  readonly volume: Volume;
  readonly plan: RecoveryPlan;
  /** The write that makes the log continue at the snapshot. null if it does already. */
  readonly write: LogWrite | null;
}

/** Locks and opens the volume of a stopped node while `act` runs. */
export async function withVolume<T>(
  parts: VolumeParts,
  options: Omit<RecoveryOptions, 'dir'>,
  act: (locked: LockedVolume) => Promise<T>,
): Promise<T> {
  const { id, snapshots } = options;
  const { files, dir } = parts;
  const identity = await readIdentity(files, dir);
  if (identity === null) {
    const advice = "Name the stopped node's volume, on the command line with RAFT_VOLUME_DIR";
    throw new StorageError('failed', `${dir} contains no volume to recover. ${advice}`);
  }
  const lock = await attempt(`cannot lock volume ${dir}`, parts.lock(files, dir));
  try {
    const volume = await attempt(`cannot open volume ${dir}`, openVolume(parts, id));
    try {
      const snapshot = (await snapshots?.open(volume.identity)) ?? null;
      await snapshots?.close();
      const { stored, write } = reconcile(stateOf(volume), snapshot);
      return await act({ volume, plan: planOf(stored, snapshot), write });
    } finally {
      // Errors of closing are ignored: all writes have been confirmed or have failed already.
      await volume.writer.close().catch(() => undefined);
    }
  } finally {
    // A lock that remains is replaced when this process has ended.
    await lock.release().catch(() => undefined);
  }
}

function memberOf(
  { nodeId: id, address, members }: RecoveryRecord,
  { identity }: Volume,
  attributes: Member['attributes'] | undefined,
): Member {
  return {
    id,
    address,
    incarnation: identity.incarnation,
    role: 'voter',
    promote: false,
    attributes: attributes ?? members.find((member) => member.id === id)?.attributes ?? {},
  };
}

/** The write of a node that was elected in the next term and appended a configuration with itself only. */
function aloneInNextTerm(record: RecoveryRecord, member: Member): LogWrite {
  const term = record.term + 1;
  const data = encodeRecovered(member, record);
  return {
    id: 0,
    hardState: { term, votedFor: member.id },
    base: null,
    commit: record.commitIndex,
    entries: [{ index: record.last.index + 1, term, type: 'configuration', data }],
  };
}

/** The record of a recovery. */
export interface RecoveryRecord extends RecoveryPlan {
  /** Time of the recovery, ISO 8601. */
  readonly at: string;
  readonly reason: string;
  readonly nodeId: string;
  /** The node's address in the new cluster, `host:port`. */
  readonly address: string;
  readonly newClusterId: string;
}

/** The file with one line for each recovery that was started, in order of time. */
export function recordPath(dir: string): string {
  return join(dir, 'recoveries.jsonl');
}

/** Durable when it resolves. */
async function appendRecord(
  files: VolumeFiles,
  dir: string,
  record: RecoveryRecord,
): Promise<void> {
  const path = recordPath(dir);
  const line = Buffer.from(`${JSON.stringify(record)}\n`);
  const append = async () => {
    const earlier = (await readIfThere(files, path)) ?? Buffer.alloc(0);
    await replaceFile(files, path, Buffer.concat([earlier, line]));
  };
  await attempt(`cannot write ${path}`, append());
}

/** The configuration entry of a recovery. Later configurations keep its note about the recovery. */
function encodeRecovered(member: Member, record: RecoveryRecord): Uint8Array {
  const { at, reason, clusterId, firstClusterId, last, features } = record;
  const continuesAfter = indexAfterGap(last.index, Date.parse(at));
  const recovery = { at, reason, from: clusterId, continuesAfter };
  const configuration = {
    members: [member],
    outgoing: null,
    recovery,
    formerMembers: formerMembersOf(record),
    replacedAt: last.index + 1,
    ...(firstClusterId !== undefined && { firstClusterId }),
  };
  return encodeConfiguration(withFeatures(configuration, features));
}
