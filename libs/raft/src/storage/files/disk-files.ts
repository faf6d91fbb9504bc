import { randomUUID } from 'node:crypto';
import { fdatasync, fsync, write } from 'node:fs';
import {
  constants,
  link,
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  unlink,
  writeFile,
} from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { isCode } from '../storage-fault.js';
import { synced } from './synced.js';
import type { VolumeFile, VolumeFiles } from './volume-files.js';
import {
  directorySyncFlags,
  explainDirectorySync,
  explainParentSync,
  retryWhileOpen,
} from './windows.js';

// A volume has all data without encryption, so only its owner may read it.
const FILE_MODE = 0o600;
const DIRECTORY_MODE = 0o700;

/** The real file system. */
export const diskFiles: VolumeFiles = {
  create: async (path) => new DiskFile(await open(path, 'w+', FILE_MODE)),
  open: async (path) => new DiskFile(await open(path, 'r+')),
  openSynced,
  openToRead: async (path) => new DiskFile(await open(path, 'r')),
  claim,
  read: (path) => readFile(path),
  list: (directory) => readdir(directory),
  makeDirectory,
  rename: (from, to) => retryWhileOpen(() => rename(from, to)),
  remove: (path) => retryWhileOpen(() => unlink(path)),
  syncDirectory,
};

const writeAt = promisify(write);

/** Uses the descriptor, because a `FileHandle` is slower, and cannot sync under Yarn's PnP. */
class DiskFile implements VolumeFile {
  private readonly handle: FileHandle;
  /** -1 from the call of `close` on, so that later writes and syncs fail. */
  private fd: number;
  private readonly inFlight = new Set<Promise<unknown>>();

  constructor(handle: FileHandle) {
    this.handle = handle;
    this.fd = handle.fd;
  }

  async size(): Promise<number> {
    return (await this.handle.stat()).size;
  }

  async read(position: number, bytes: number): Promise<Buffer> {
    const buffer = Buffer.allocUnsafe(bytes);
    let done = 0;
    while (done < bytes) {
      const { bytesRead } = await this.handle.read(buffer, done, bytes - done, position + done);
      if (bytesRead === 0) break;
      done += bytesRead;
    }
    return buffer.subarray(0, done);
  }

  async write(bytes: Uint8Array, position: number): Promise<void> {
    let done = 0;
    while (done < bytes.length) {
      const left = bytes.length - done;
      const writing = writeAt(this.fd, bytes, done, left, position + done);
      const { bytesWritten } = await this.track(writing);
      if (bytesWritten === 0) throw new Error('the file system wrote 0 bytes');
      done += bytesWritten;
    }
  }

  datasync(): Promise<void> {
    return this.track(promisify(fdatasync)(this.fd));
  }

  /** Waits for the calls in flight, which could otherwise reach the next file that gets this descriptor. */
  async close(): Promise<void> {
    this.fd = -1;
    await Promise.allSettled(this.inFlight);
    await this.handle.close();
  }

  private track<T>(call: Promise<T>): Promise<T> {
    this.inFlight.add(call);
    return call.finally(() => this.inFlight.delete(call));
  }
}

/** O_DSYNC is as durable as `fdatasync` on Linux only. On macOS the data may stay in the disk's own cache. */
async function openSynced(path: string): Promise<VolumeFile> {
  return process.platform === 'linux'
    ? new DiskFile(await open(path, constants.O_RDWR | constants.O_DSYNC))
    : synced(await diskFiles.open(path));
}

async function claim(path: string, content: Uint8Array): Promise<void> {
  const whole = `${path}.${randomUUID()}`;
  await writeFile(whole, content, { flag: 'wx', mode: FILE_MODE });
  try {
    await link(whole, path);
  } finally {
    await diskFiles.remove(whole);
  }
}

/** A new directory is durable only when its parent is synced, so each created level syncs its parent. */
async function makeDirectory(path: string): Promise<void> {
  try {
    await mkdir(path, DIRECTORY_MODE);
  } catch (error) {
    if (isCode(error, 'EEXIST')) return;
    if (!isCode(error, 'ENOENT')) throw error;
    await makeDirectory(dirname(path));
    // `recursive` accepts a directory that another node has created meanwhile.
    await mkdir(path, { mode: DIRECTORY_MODE, recursive: true });
  }
  await syncDirectory(dirname(path)).catch((error: unknown) => {
    throw explainParentSync(error, path);
  });
}

async function syncDirectory(path: string): Promise<void> {
  const handle = await open(path, directorySyncFlags());
  try {
    await promisify(fsync)(handle.fd);
  } catch (error) {
    throw explainDirectorySync(error, path);
  } finally {
    await handle.close();
  }
}
