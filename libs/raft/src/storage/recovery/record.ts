import { join } from '../../platform.js';
import { encodeConfiguration, withFeatures } from '../../core/configuration.js';
import type { Member } from '../../core/configuration.js';
import { readIfThere } from '../files/if-there.js';
import { replaceFile } from '../files/replace-file.js';
import type { VolumeFiles } from '../files/volume-files.js';
import { attempt } from '../storage-fault.js';
import { indexAfterGap } from './index-gap.js';
import type { RecoveryPlan } from './plan.js';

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
export async function appendRecord(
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
export function encodeRecovered(
  member: Member,
  { at, reason, clusterId, firstClusterId, last, features }: RecoveryRecord,
): Uint8Array {
  const continuesAfter = indexAfterGap(last.index, Date.parse(at));
  const recovery = { at, reason, from: clusterId, continuesAfter };
  const configuration = {
    members: [member],
    outgoing: null,
    recovery,
    replacedAt: last.index + 1,
    ...(firstClusterId !== undefined && { firstClusterId }),
  };
  return encodeConfiguration(withFeatures(configuration, features));
}
