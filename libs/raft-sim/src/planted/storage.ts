import { type LogStore, type LogWrite, StorageError, type StoredState } from '@quorate/raft';
import {
  EntryBatch,
  FileLog,
  FileSnapshots,
  isCode,
  synced,
  type VolumeFile,
  type VolumeFiles,
  type VolumeParts,
} from '@quorate/raft/internals';
import type { SystemUnderTest } from '../system-under-test.js';
import type { Planted } from './planted.js';
import { crashesInLargeWrites, crashesInWrites } from './conditions.js';

function withFiles(broken: (files: VolumeFiles) => VolumeFiles): Partial<SystemUnderTest> {
  return { log: (parts) => new FileLog({ ...parts, files: broken(parts.files) }) };
}

function withLog(Broken: new (parts: VolumeParts) => LogStore): Partial<SystemUnderTest> {
  return { log: (parts) => new Broken(parts) };
}

/** The same file system, with `wrap` applied to each open file. */
function wrappedFiles(files: VolumeFiles, wrap: (file: VolumeFile) => VolumeFile): VolumeFiles {
  return {
    create: async (path) => wrap(copied(await files.create(path))),
    open: async (path) => wrap(copied(await files.open(path))),
    openSynced: async (path) => synced(wrap(copied(await files.open(path)))),
    openToRead: (path) => files.openToRead(path),
    claim: (path, content) => files.claim(path, content),
    read: (path) => files.read(path),
    list: (directory) => files.list(directory),
    makeDirectory: (path) => files.makeDirectory(path),
    rename: (from, to) => files.rename(from, to),
    remove: (path) => files.remove(path),
    syncDirectory: (path) => files.syncDirectory(path),
  };
}

/** A copy of the file with its methods as own properties, so that `{ ...file }` includes them. */
function copied(file: VolumeFile): VolumeFile {
  return {
    size: () => file.size(),
    read: (position, bytes) => file.read(position, bytes),
    write: (bytes, position) => file.write(bytes, position),
    datasync: () => file.datasync(),
    close: () => file.close(),
  };
}

/** Completes a write when the operating system has it, not when it is durable. */
function neverSyncs(files: VolumeFiles): VolumeFiles {
  return wrappedFiles(files, (file) => ({ ...file, datasync: () => Promise.resolve() }));
}

async function syncedAtLast(file: VolumeFile): Promise<void> {
  try {
    await file.datasync();
  } catch (error) {
    if (!isCode(error, 'EIO')) throw error;
    await syncedAtLast(file);
  }
}

/** Treats all damage as an incomplete write, and removes everything from there on. */
class CutsWhatIsDamaged extends FileLog {
  constructor(private readonly own: VolumeParts) {
    super(own);
  }

  override async open(nodeId: string): Promise<StoredState> {
    for (;;) {
      try {
        return await super.open(nodeId);
      } catch (error) {
        const place = error instanceof StorageError ? damagedAt.exec(error.message) : null;
        if (place?.groups === undefined) throw error;
        await this.cut(place.groups.path ?? '', Number(place.groups.offset));
      }
    }
  }

  private async cut(path: string, from: number): Promise<void> {
    const { files } = this.own;
    const { length } = await files.read(path);
    const file = await files.open(path);
    await file.write(Buffer.alloc(Math.max(0, length - from)), from);
    await file.close();
    const dir = path.slice(0, path.lastIndexOf('/'));
    for (const name of (await files.list(dir)).sort().reverse()) {
      const isLater = `${dir}/${name}` > path.replace('.log', '.z');
      if (isLater && name.endsWith('.log')) {
        await files.rename(`${dir}/${name}`, `${dir}/${name.replace('.log', '.spare')}`);
      }
    }
  }
}

/** Matches damage in frames, not in the header of a file. */
const damagedAt =
  /^(?<path>\/volume\/log\/\d+\.log) is corrupt at byte (?<offset>\d{4,}|5[1-9]\d|[6-9]\d\d):/;

/** Reads as much as possible of an incomplete write. */
class KeepsTheTornTail extends FileLog {
  constructor(private readonly own: VolumeParts) {
    super(own);
  }

  override async open(nodeId: string): Promise<StoredState> {
    const before = await this.segments();
    const stored = await super.open(nodeId);
    if (stored.cut === undefined) return stored;
    const torn = before.get(stored.cut.file)?.subarray(stored.cut.offset);
    return torn === undefined ? stored : { ...stored, entries: withTorn(stored, torn) };
  }

  private async segments(): Promise<Map<string, Buffer>> {
    const { files } = this.own;
    const segments = new Map<string, Buffer>();
    try {
      for (const name of await files.list('/volume/log')) {
        const path = `/volume/log/${name}`;
        segments.set(path, await files.read(path));
      }
    } catch {
      // There is no log yet, or it cannot be read. In the second case, `open` reports the error.
    }
    return segments;
  }
}

/** Adds the complete entries of an incomplete write that continue the log. */
function withTorn({ entries }: StoredState, torn: Buffer): StoredState['entries'] {
  const all = [...entries];
  for (let at = 0; at < torn.length; at++) {
    let found;
    try {
      found = EntryBatch.read(torn.subarray(at), 1);
    } catch {
      continue;
    }
    if (found.indexAt(0) !== (all.at(-1)?.index ?? 0) + 1) continue;
    if (found.termAt(0) < (all.at(-1)?.term ?? 0) || found.termAt(0) === 0) continue;
    all.push(...found);
    at += found.bytes.length - 1;
  }
  return all;
}

/** Faults in durability and recovery (paper §5, §8). */
export const storageFaults: readonly Planted[] = [
  {
    name: 'acknowledges-before-the-sync',
    what: 'acknowledges writes that only the operating system has',
    product: withFiles(neverSyncs),
    breaks: ['recovery'],
  },
  {
    name: 'syncs-once-more',
    what: 'repeats a failed sync and trusts its success',
    // The second sync succeeds, although the data was lost (ATC 2020, Rebello et al.).
    product: withFiles((files) =>
      wrappedFiles(files, (file) => ({ ...file, datasync: () => syncedAtLast(file) })),
    ),
    breaks: ['recovery'],
    weather: crashesInWrites,
  },
  {
    name: 'acknowledges-together',
    what: 'acknowledges a write when a simultaneous one is durable',
    product: withLog(
      class extends FileLog {
        private first: Promise<void> | null = null;

        override async write(batch: readonly LogWrite[]): Promise<void> {
          const own = super.write(batch);
          const first = this.first ?? own;
          this.first = first;
          const ended = () => {
            if (this.first === first) this.first = null;
          };
          own.then(ended, ended);
          await first;
        }
      },
    ),
    breaks: ['recovery'],
    weather: crashesInLargeWrites,
  },
  {
    name: 'shares-one-descriptor',
    what: 'simultaneous writes use one file descriptor, on which Linux reports an error only once',
    product: withFiles((files) => {
      const open = new Map<string, Promise<VolumeFile>>();
      const openOnce = async (path: string): Promise<VolumeFile> => {
        const file = await files.openSynced(path);
        const close = () => {
          open.delete(path);
          return file.close();
        };
        return { ...file, close };
      };
      const openSynced = (path: string) => {
        return open.getOrInsertComputed(path, () => openOnce(path));
      };
      return { ...wrappedFiles(files, (file) => file), openSynced };
    }),
    breaks: ['recovery'],
    weather: crashesInLargeWrites,
  },
  {
    name: 'forgets-directories',
    what: 'does not sync the directory of a new segment',
    // A new file is lost after a power failure.
    product: withFiles((files) => ({
      ...wrappedFiles(files, (file) => file),
      syncDirectory: () => Promise.resolve(),
    })),
    breaks: ['recovery'],
  },
  {
    name: 'writes-in-two',
    what: 'writes term and vote first, and the entries in another write',
    // Both must be one write (hashicorp/raft#661).
    product: withLog(
      class extends FileLog {
        override async write(batch: readonly LogWrite[]): Promise<void> {
          const entries = batch.map((write) => ({ ...write, hardState: null, base: null }));
          await super.write(batch.map((write) => ({ ...write, entries: [] })));
          await super.write(entries);
        }
      },
    ),
    breaks: ['recovery'],
    weather: crashesInWrites,
  },
  {
    name: 'compacts-too-soon',
    what: 'compacts the log before the snapshot is durable',
    product: {
      snapshots: (place) => new FileSnapshots({ ...place, files: neverSyncs(place.files) }),
    },
    breaks: ['recovery'],
  },
  {
    name: 'cuts-what-is-damaged',
    what: 'removes the log from a damaged frame on',
    product: withLog(CutsWhatIsDamaged),
    breaks: ['recovery'],
  },
  {
    name: 'keeps-the-torn-tail',
    what: 'keeps the readable part of an incomplete write',
    product: withLog(KeepsTheTornTail),
    breaks: ['recovery'],
    weather: crashesInWrites,
  },
];
