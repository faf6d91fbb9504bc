import { dirname, join } from 'node:path';
import { crc32 } from '../../platform.js';
import { StorageError } from '../../errors.js';
import { removeIfThere, readIfThere } from '../files/if-there.js';
import { isCode } from '../storage-fault.js';
import { diskFiles } from '../files/disk-files.js';
import type { VolumeFiles } from '../files/volume-files.js';
import { isWindows } from '../files/windows.js';
import { decodeHolder, encodeHolder, holderState, newHolder, socketOf } from './holder.js';
import type { Holder } from './holder.js';
import { thisMachine } from './machine.js';
import type { Machine } from './machine.js';
import { openLivenessSocket } from './liveness-socket.js';

/** An attempt fails only if another process changed the lock meanwhile. After this many, report a race. */
const maxTries = 5;

/** A lock that this process holds until it calls `release`. */
export interface VolumeLock {
  release(): Promise<void>;
}

/** The locks that this process holds on each file system. A pid does not show which lock is still held. */
const held = new WeakMap<VolumeFiles, Set<string>>();

/**
 * Locks the volume for this process. The file `lock` names the holder. No other process on this machine can
 * take the lock while the holder runs, not even in another container. When the holder has ended, the next
 * process takes the lock over. If several machines share the file system, the lock of another machine stays
 * until that machine releases it or the operator removes the file.
 * @throws StorageError `in-use`, naming the process that holds it.
 */
export async function lockVolume(
  files: VolumeFiles,
  dir: string,
  machine = thisMachine,
): Promise<VolumeLock> {
  const holder = newHolder(machine);
  // Only the real file system can hold a socket.
  const livenessSocket =
    files === diskFiles ? await openLivenessSocket(dir, socketOf(holder)) : null;
  const socketDevice = livenessSocket?.device ?? null;
  const mine = encodeHolder({ ...holder, socketDevice });
  const path = join(dir, 'lock');
  const end = async () => {
    locksOf(files).delete(holder.lock);
    await livenessSocket?.end();
  };
  // Before the file exists, so that no other call in this process mistakes it for a stale lock.
  locksOf(files).add(holder.lock);
  try {
    await take({ files, machine, mine }, path);
  } catch (error) {
    await end();
    throw error;
  }
  return {
    release: async () => {
      try {
        await removeOwnLock(files, path, mine);
      } finally {
        await end();
      }
    },
  };
}

interface LockRequest {
  readonly files: VolumeFiles;
  readonly machine: Machine;
  /** The content of the lock file when this process holds the lock. */
  readonly mine: Buffer;
}

async function take(request: LockRequest, path: string): Promise<void> {
  const { files, mine } = request;
  for (let tries = 0; tries < maxTries; tries += 1) {
    if (await claim(files, path, mine)) return;
    const found = await readIfThere(files, path);
    if (found === null) continue;
    const holder = decodeHolder(found);
    if (holder !== null) await mustHaveEnded(holder, request, path);
    if (await replace(request, path, found)) {
      if (holder !== null && holder.socketDevice !== null) {
        await removeIfThere(files, join(dirname(path), socketOf(holder)));
      }
      return;
    }
  }
  const dir = dirname(path);
  throw new StorageError(
    'in-use',
    `several processes try to use volume ${dir} at the same time. Start only one.`,
  );
}

/** Returns false if the lock file exists. */
async function claim(files: VolumeFiles, path: string, mine: Buffer): Promise<boolean> {
  try {
    await files.claim(path, mine);
    return true;
  } catch (error) {
    if (isCode(error, 'EEXIST')) return false;
    throw error;
  }
}

/**
 * Replaces a stale lock by this process's lock. Returns false if the stale lock no longer exists. A process
 * has to hold a second lock for this, whose name contains the checksum of the stale one. So only one of many
 * processes that found the same stale lock replaces it, and a later one sees that it was replaced.
 */
async function replace(request: LockRequest, path: string, stale: Buffer): Promise<boolean> {
  const { files, mine } = request;
  const guard = `${path}.${crc32(stale).toString(16)}`;
  await take(request, guard);
  try {
    const found = await readIfThere(files, path);
    if (found?.equals(stale) !== true) return false;
    const next = `${guard}.next`;
    await put(files, next, mine);
    await files.rename(next, path);
    return true;
  } finally {
    await removeOwnLock(files, guard, mine);
  }
}

async function put(files: VolumeFiles, path: string, content: Buffer): Promise<void> {
  const file = await files.create(path);
  try {
    await file.write(content, 0);
  } finally {
    await file.close();
  }
}

async function removeOwnLock(files: VolumeFiles, path: string, mine: Buffer): Promise<void> {
  const found = await readIfThere(files, path);
  if (found?.equals(mine) === true) await files.remove(path);
}

function locksOf(files: VolumeFiles): Set<string> {
  return held.getOrInsertComputed(files, () => new Set());
}

/** @throws StorageError `in-use` if the holder runs, or if this machine cannot find out */
async function mustHaveEnded(holder: Holder, request: LockRequest, path: string): Promise<void> {
  const { files, machine } = request;
  const dir = dirname(path);
  const isMine = locksOf(files).has(holder.lock);
  const state = isMine ? 'runs' : await holderState(holder, dir, machine);
  if (state === 'ended') return;
  const who = isMine ? `this process (pid ${holder.pid})` : nameOf(holder, machine);
  throw new StorageError(
    'in-use',
    state === 'runs'
      ? `volume ${dir} is in use by ${who}: stop it, or give this node another directory`
      : `volume ${dir} was last in use by ${who}, and this machine cannot find out whether it still ` +
          `runs. Make sure that it does not, then free the volume: rm ${quoted(path)}`,
  );
}

function nameOf({ pid, place }: Holder, machine: Machine): string {
  if (place === null) return `process ${pid}`;
  if (place.boot !== machine.boot) return `process ${pid} on host ${place.host}`;
  return place.pidNamespace === machine.pidNamespace
    ? `process ${pid}`
    : `process ${pid} of another container (host ${place.host})`;
}

/** As one word of a command for PowerShell on Windows, and for a POSIX shell elsewhere. */
function quoted(path: string): string {
  if (isWindows()) return `-LiteralPath '${path.replaceAll(/['\u2018-\u201b]/g, '$&$&')}'`;
  return /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", `'\\''`)}'`;
}
