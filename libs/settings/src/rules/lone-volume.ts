// In production, a node without cluster variables is probably a replica that lacks them, or a
// one-off command. It would acknowledge writes that no other replica sees.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { LogStore } from '@quorate/raft';
import { identityPath, storageFault } from '@quorate/raft/internals';
import { plainValue } from '@quorate/system';
import { isAlone } from '../parse/application-variables.js';
import type { Variables } from '../parse/read-variables.js';

/** What the variables of an application say about the purpose of its volume. */
export interface Purpose {
  readonly nodeEnv: string;
  /**
   * Whether a new volume is for production. Deployments have many names, and development has few.
   */
  readonly isProduction: boolean;
  /** Whether `RAFT_BOOTSTRAP` is on. */
  readonly isConfirmed: boolean;
  /** Whether the node has no cluster variables. */
  readonly isAlone: boolean;
  /** Whether it would be the only member of a cluster that it creates. */
  readonly foundsAlone: boolean;
}

/** @param given overrides the `NODE_ENV` of the process, unless it is empty */
export function purposeOf({ texts, values }: Variables, given: string): Purpose {
  const nodeEnv = plainValue(given) || plainValue(process.env.NODE_ENV ?? '');
  return {
    nodeEnv,
    isProduction: !['', 'development', 'test'].includes(nodeEnv),
    isConfirmed: values.RAFT_BOOTSTRAP,
    isAlone: isAlone(texts),
    foundsAlone: isAlone(texts) || values.RAFT_INITIAL_MEMBERS.length === 1,
  };
}

/** This empty file marks a single node's volume from development. Volumes of 0.17 have none. */
const markIn = (volumeDir: string) => join(volumeDir, 'unconfirmed');

/**
 * Why the node must not use this volume; null if it may. A volume keeps its own members, so one
 * from development runs alone even with the variables of a replica.
 */
export function loneClusterFault(volumeDir: string, purpose: Purpose): string | null {
  if (!purpose.isProduction || purpose.isConfirmed) return null;
  const confirm = 'To run a single node on purpose, start it once with RAFT_BOOTSTRAP=on.';
  if (hasCluster(volumeDir)) {
    // Volumes of 0.18 have the mark under every other name, also if they are deployed.
    if (purpose.nodeEnv !== 'production' || !existsSync(markIn(volumeDir))) return null;
    return (
      `NODE_ENV is production, but the volume ${volumeDir} was created outside production for a single node, so no other replica would see its writes. ` +
      `If it was copied by mistake, for example into an image, remove the copy. ${confirm}`
    );
  }
  if (!purpose.isAlone || isRestored(volumeDir)) return null;
  const isNamedProduction = purpose.nodeEnv === 'production';
  const counts = isNamedProduction ? '' : ', which counts as production';
  return (
    `NODE_ENV is ${purpose.nodeEnv}${counts}, and this node has no cluster variables. It would create a new cluster in ${volumeDir}, whose writes no other replica sees. ` +
    (isNamedProduction ? '' : 'Outside a deployment, set NODE_ENV to development or test. ') +
    'A replica needs RAFT_NODE_ID and RAFT_INITIAL_MEMBERS. ' +
    `A seed command or a cron job must connect to your cluster, with connect(url) or RaftModule's option url. ${confirm}`
  );
}

/** A volume that cannot be read counts too, because opening it reports the cause. */
function hasCluster(volumeDir: string): boolean {
  try {
    const text = readFileSync(identityPath(volumeDir), 'utf8');
    return (JSON.parse(text) as { clusterId: unknown }).clusterId !== null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== 'ENOENT';
  }
}

/** A restored volume has its data, but gets its cluster only at its first start. */
function isRestored(volumeDir: string): boolean {
  const dir = join(volumeDir, 'snapshots');
  return existsSync(dir) && readdirSync(dir).some((name) => name.endsWith('.snapshot'));
}

/**
 * Makes the log store set or remove the volume's mark when it opens. It then holds the lock, and a
 * new volume has no cluster yet. The sync that stores the cluster id also makes the mark durable.
 */
export function recordingPurpose(log: LogStore, volumeDir: string, purpose: Purpose): LogStore {
  const mark = resolve(markIn(volumeDir));
  const open = log.open.bind(log);
  log.open = async (nodeId) => {
    const stored = await open(nodeId);
    const isNew = stored.identity.clusterId === null;
    try {
      const needsMark = purpose.foundsAlone && !purpose.isProduction;
      if (purpose.isConfirmed || (isNew && !needsMark)) await rm(mark, { force: true });
      else if (isNew) await writeFile(mark, '', { mode: 0o600 });
    } catch (error) {
      await log.close();
      throw storageFault(`cannot change ${mark}`, error);
    }
    return stored;
  };
  return log;
}
