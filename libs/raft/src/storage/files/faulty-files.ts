import { basename, dirname, join } from '../../platform.js';
import { sectorBytes } from '../segments/sectors.js';
import { FaultyNode } from './faulty-node.js';
import { synced } from './synced.js';
import type { ReadableFile, VolumeFile, VolumeFiles } from './volume-files.js';

export interface FileOperation {
  readonly kind: keyof VolumeFiles | keyof VolumeFile;
  readonly path: string;
  /** Whether it needs more space on the disk. */
  readonly grows: boolean;
}

/** `crash`: the process ends during the operation. Otherwise the operation fails with this error code. */
export type Fault = 'crash' | 'ENOSPC' | 'EIO';

export interface FaultyFilesOptions {
  /** Returns a number in [0, 1). Decides how much of an operation is done when it fails or crashes. */
  readonly random: () => number;
  /** Called for each operation. Returns the fault to simulate, or null. */
  readonly fault?: (operation: FileOperation) => Fault | null;
}

/**
 * A file system in memory that tracks what is synced, so that a test or a simulation can crash it or fail
 * any operation. It keeps only what POSIX guarantees: after a power loss, each unsynced sector and name may
 * be there or not. A failed sync may lose the data, as on Linux: each file descriptor that was open gets the
 * error once, whichever of them wrote the data, and later syncs succeed although it is lost
 * (segments/synced-file.ts names the source).
 */
export class FaultyFiles implements VolumeFiles {
  private readonly options: FaultyFilesOptions;
  private readonly directories: Map<string, FaultyDirectory>;
  private crashed = false;

  constructor(options: FaultyFilesOptions, directories = new Map<string, FaultyDirectory>()) {
    this.options = options;
    this.directories = directories;
  }

  /** The same disk for a new process, after the old process was killed or the machine lost power. */
  restart(after: 'kill' | 'power-loss', options: FaultyFilesOptions): FaultyFiles {
    this.crashed = true;
    const { random } = this.options;
    const survivors = new Map<FaultyNode, FaultyNode>();
    const survivor = (node: FaultyNode): FaultyNode => {
      return survivors.getOrInsertComputed(node, () => node.after(after, random));
    };
    const directories = new Map<string, FaultyDirectory>();
    for (const [path, directory] of this.directories) {
      const left =
        after === 'kill'
          ? directory.afterKill(survivor)
          : directory.afterPowerLoss(survivor, random);
      directories.set(path, left);
    }
    return new FaultyFiles(options, directories);
  }

  /** The paths of all files that a process sees. */
  get paths(): string[] {
    return [...this.directories].flatMap(([path, { names }]) =>
      names.map((name) => join(path, name)),
    );
  }

  /** The content of a file, for tests that read or corrupt it. */
  node(path: string): FaultyNode {
    const node = this.directories.get(dirname(path))?.get(basename(path));
    if (node === undefined) throw systemError('ENOENT', `no such file: ${path}`);
    return node;
  }

  create(path: string): Promise<VolumeFile> {
    const node = new FaultyNode();
    const act = () => this.change(dirname(path), null, { name: basename(path), node });
    return this.run({ kind: 'create', path, grows: true }, act, this.maybe(act)).then(() =>
      this.file(path, node),
    );
  }

  open(path: string): Promise<VolumeFile> {
    return this.run({ kind: 'open', path, grows: false }, () => this.file(path, this.node(path)));
  }

  async openSynced(path: string): Promise<VolumeFile> {
    return synced(await this.open(path));
  }

  openToRead(path: string): Promise<ReadableFile> {
    const act = () => this.file(path, this.node(path));
    return this.run({ kind: 'openToRead', path, grows: false }, act);
  }

  claim(path: string, content: Uint8Array): Promise<void> {
    const act = () => {
      if (this.directory(dirname(path)).get(basename(path)) !== undefined) {
        throw systemError('EEXIST', `file exists: ${path}`);
      }
      const node = new FaultyNode();
      node.write(content, 0);
      this.change(dirname(path), null, { name: basename(path), node });
    };
    return this.run({ kind: 'claim', path, grows: true }, act);
  }

  read(path: string): Promise<Buffer> {
    return this.run({ kind: 'read', path, grows: false }, () => this.node(path).content);
  }

  list(path: string): Promise<string[]> {
    return this.run({ kind: 'list', path, grows: false }, () => this.directory(path).names);
  }

  makeDirectory(path: string): Promise<void> {
    return this.run({ kind: 'makeDirectory', path, grows: true }, () => {
      if (!this.directories.has(path)) this.directories.set(path, new FaultyDirectory());
    });
  }

  rename(from: string, to: string): Promise<void> {
    const act = () => {
      const node = this.node(from);
      this.change(dirname(from), basename(from), { name: basename(to), node });
    };
    return this.run({ kind: 'rename', path: to, grows: false }, act, this.maybe(act));
  }

  remove(path: string): Promise<void> {
    const act = () => {
      this.node(path);
      this.change(dirname(path), basename(path), null);
    };
    return this.run({ kind: 'remove', path, grows: false }, act, this.maybe(act));
  }

  syncDirectory(path: string): Promise<void> {
    const act = () => this.directory(path).sync();
    return this.run({ kind: 'syncDirectory', path, grows: false }, act, this.maybe(act));
  }

  private file(path: string, node: FaultyNode): VolumeFile {
    const { random } = this.options;
    let closed = false;
    let reported = node.failures;
    const sync = () => {
      node.sync();
      if (node.failures === reported) return;
      reported = node.failures;
      throw systemError('EIO', `an earlier sync has failed: ${path}`);
    };
    const failSync = () => {
      node.failSync(random);
      reported = node.failures;
    };
    const whileOpen =
      <T>(act: () => T) =>
      () => {
        if (closed) throw systemError('EBADF', `closed: ${path}`);
        return act();
      };
    const look = <T>(kind: 'size' | 'read', act: () => T) =>
      this.run({ kind, path, grows: false }, whileOpen(act));
    return {
      size: () => look('size', () => node.size),
      read: (position, bytes) => look('read', () => node.read(position, bytes)),
      write: (bytes, position) => {
        const grows = position + bytes.length > node.size;
        const act = whileOpen(() => node.write(bytes, position));
        const part = () => node.write(firstSectors(bytes, position, random), position);
        return this.run({ kind: 'write', path, grows }, act, part);
      },
      datasync: () => {
        return this.run({ kind: 'datasync', path, grows: false }, whileOpen(sync), failSync);
      },
      close: () => {
        closed = true;
        return this.run({ kind: 'close', path, grows: false }, () => undefined);
      },
    };
  }

  /** Runs `act`. For a fault, runs `part` instead and rejects. */
  private async run<T>(
    operation: FileOperation,
    act: () => T,
    part: () => void = () => undefined,
  ): Promise<T> {
    await Promise.resolve();
    if (this.crashed) throw systemError('EIO', 'the process has crashed');
    const fault = this.options.fault?.(operation) ?? null;
    if (fault === null) return act();
    part();
    this.crashed = fault === 'crash';
    const code = fault === 'crash' ? 'EIO' : fault;
    throw systemError(code, `${fault}: ${operation.kind} ${operation.path}`);
  }

  private maybe(act: () => void): () => void {
    return () => {
      if (this.options.random() >= 0.5) act();
    };
  }

  private change(
    directory: string,
    remove: string | null,
    add: { name: string; node: FaultyNode } | null,
  ): void {
    this.directory(directory).change({ remove, add });
  }

  private directory(path: string): FaultyDirectory {
    const directory = this.directories.get(path);
    if (directory === undefined) throw systemError('ENOENT', `no such directory: ${path}`);
    return directory;
  }
}

/** The part of a write that is done before a kill or a full disk stops it: none, some or all sectors. */
function firstSectors(bytes: Uint8Array, position: number, random: () => number): Uint8Array {
  const sectors = Math.floor(random() * (bytes.length / sectorBytes + 2));
  const end = (Math.floor(position / sectorBytes) + sectors) * sectorBytes;
  return bytes.subarray(0, Math.max(0, end - position));
}

function systemError(code: string, message: string): Error {
  return Object.assign(new Error(message), { code });
}

type Names = Map<string, FaultyNode>;

/** An atomic change of a directory: removes a name, adds one, or both (a rename). */
interface NameChange {
  readonly remove: string | null;
  readonly add: { readonly name: string; readonly node: FaultyNode } | null;
}

/** A directory of FaultyFiles: the names that processes see, those on the disk, and the unsynced changes. */
class FaultyDirectory {
  private readonly shown: Names;
  private readonly onDisk: Names;
  private pending: NameChange[];

  constructor(shown: Names = new Map(), onDisk: Names = new Map(), pending: NameChange[] = []) {
    this.shown = shown;
    this.onDisk = onDisk;
    this.pending = pending;
  }

  get names(): string[] {
    return [...this.shown.keys()];
  }

  get(name: string): FaultyNode | undefined {
    return this.shown.get(name);
  }

  change(change: NameChange): void {
    apply(this.shown, change);
    this.pending.push(change);
  }

  sync(): void {
    for (const change of this.pending) apply(this.onDisk, change);
    this.pending = [];
  }

  /** Each unsynced change is on the disk or not, independently of the others. */
  afterPowerLoss(survivor: (node: FaultyNode) => FaultyNode, random: () => number) {
    const names = new Map(this.onDisk);
    for (const change of this.pending) {
      if (random() >= 0.5) apply(names, change);
    }
    const left = mapValues(names, survivor);
    return new FaultyDirectory(left, new Map(left));
  }

  afterKill(survivor: (node: FaultyNode) => FaultyNode) {
    const pending = this.pending.map(({ remove, add }) => ({
      remove,
      add: add === null ? null : { name: add.name, node: survivor(add.node) },
    }));
    return new FaultyDirectory(
      mapValues(this.shown, survivor),
      mapValues(this.onDisk, survivor),
      pending,
    );
  }
}

function apply(names: Names, { remove, add }: NameChange): void {
  if (remove !== null) names.delete(remove);
  if (add !== null) names.set(add.name, add.node);
}

function mapValues<K, V>(map: ReadonlyMap<K, V>, change: (value: V) => V): Map<K, V> {
  return new Map([...map].map(([key, value]) => [key, change(value)]));
}
