import { open, readdir, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { diskFiles } from '../files/disk-files.js';
import { poll, recheckWhileMissing } from '../files/poll.js';
import type { VolumeFile, VolumeFiles } from '../files/volume-files.js';
import { parseSegmentName } from '../segments/segment.js';
import { isCode } from '../storage-fault.js';
import { identityPath } from './identity.js';

/** Covers the header of a frame, with its sequence number and checksum. */
const sampleBytes = 64;

/** How to recognize a segment file that this process has written. */
interface Fingerprint {
  /** null after the file is closed, because some file systems may then assign another number. */
  inode: bigint | null;
  /** The start of the latest durable write. An older copy lacks it, even if it was written into the same inode. */
  sample: { readonly position: number; readonly bytes: Buffer } | null;
}

interface Loss {
  readonly path: string;
  /** A missing path may return. Otherwise the path names a different file, which is final. */
  readonly isMissing: boolean;
}

/**
 * Detects that another process has deleted or replaced the log. Writes cannot detect it: they still succeed on an open file
 * that has lost its name (POSIX, unlink).
 */
export class LogWatch {
  /** The log must use these, so that its own changes are not reported. */
  readonly files: VolumeFiles = {
    ...diskFiles,
    list: async (directory) => {
      const names = await diskFiles.list(directory);
      const found = names.filter((name) => parseSegmentName(name)?.kind === 'log');
      if (directory === this.dir) this.segments = new Map(found.map((name) => [name, null]));
      return names;
    },
    openSynced: (path) => this.openSegment(path),
    rename: (from, to) => {
      this.segments.delete(basename(from));
      this.segments.delete(basename(to));
      return diskFiles.rename(from, to);
    },
  };
  /** The segments that the next start needs, by file name. For those without a fingerprint, only the name is checked. */
  private segments = new Map<string, Fingerprint | null>();

  /** @param dir the directory of the segments */
  constructor(private readonly dir: string) {}

  /** See `LogStore.watchForLoss`. */
  start(lost: (reason: string) => void): () => void {
    const stop = poll(
      () =>
        recheckWhileMissing(
          () => this.findLoss(),
          (loss) => loss?.isMissing === true,
        ),
      (loss) => {
        if (loss === null) return;
        stop();
        lost(`${loss.path} was deleted or replaced`);
      },
    );
    return stop;
  }

  /** null if the log is in place, with the identity that is needed to open it. */
  async findLoss(): Promise<Loss | null> {
    const expected = [...this.segments];
    let names: string[];
    try {
      names = await readdir(this.dir);
    } catch (error) {
      return isGone(error) ? { path: this.dir, isMissing: true } : null;
    }
    let missing: string | null = null;
    for (const [name, fingerprint] of expected) {
      const path = join(this.dir, name);
      const wasClosed = fingerprint?.inode === null;
      // An error such as EMFILE proves nothing. The next check finds a file that has just been deleted.
      const isIntact =
        names.includes(name) &&
        (fingerprint === null || (await matches(path, fingerprint).catch(() => null)));
      // The log may have compacted or replaced the segment meanwhile.
      if (isIntact === null || this.segments.get(name) !== fingerprint) continue;
      if (!names.includes(name)) missing ??= path;
      else if (!isIntact) return { path, isMissing: false };
      else if (wasClosed) this.segments.set(name, null);
    }
    const identity = identityPath(dirname(this.dir));
    if (await stat(identity).then(() => false, isGone)) missing ??= identity;
    return missing === null ? null : { path: missing, isMissing: true };
  }

  private async openSegment(path: string): Promise<VolumeFile> {
    const { ino: inode } = await stat(path, { bigint: true });
    const file = await diskFiles.openSynced(path);
    // The descriptors of one segment share a fingerprint.
    const fingerprint = this.segments.get(basename(path)) ?? { inode, sample: null };
    this.segments.set(basename(path), fingerprint);
    return {
      size: () => file.size(),
      read: (position, bytes) => file.read(position, bytes),
      datasync: () => file.datasync(),
      async write(bytes, position) {
        await file.write(bytes, position);
        fingerprint.sample = { position, bytes: Buffer.from(bytes.subarray(0, sampleBytes)) };
      },
      close() {
        fingerprint.inode = null;
        return file.close();
      },
    };
  }
}

async function matches(path: string, fingerprint: Fingerprint): Promise<boolean> {
  const file = await open(path, 'r');
  try {
    const { ino } = await file.stat({ bigint: true });
    const { inode, sample } = fingerprint;
    if (inode !== null && inode !== ino) return false;
    if (sample === null) return true;
    const { position, bytes } = sample;
    const { buffer } = await file.read(Buffer.alloc(bytes.length), { position });
    return buffer.equals(bytes);
  } finally {
    await file.close();
  }
}

function isGone(error: unknown): boolean {
  return isCode(error, 'ENOENT') || isCode(error, 'ENOTDIR');
}
