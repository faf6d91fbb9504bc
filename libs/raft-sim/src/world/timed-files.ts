import {
  type ReadableFile,
  synced,
  type VolumeFile,
  type VolumeFiles,
} from '@quorate/raft/internals';
import type { Timeline } from '../time/timeline.js';
import type { Lifetime } from './lifetime.js';

export type Operation = keyof VolumeFiles | keyof VolumeFile;

/** Calls `act` when the disk begins the operation: at once, later, or never. */
export type Turn = (operation: Operation, act: () => void) => void;

/**
 * The file system of one process. Operations take virtual time. Their results reach the process when it is
 * awake, and never after its end.
 */
export class TimedFiles implements VolumeFiles {
  private readonly run: Run;

  constructor(
    private readonly files: VolumeFiles,
    lifetime: Lifetime,
    timeline: Timeline,
    turn: Turn,
  ) {
    this.run = inTime(lifetime, timeline, turn);
  }

  async create(path: string): Promise<VolumeFile> {
    return new TimedFile(await this.run('create', () => this.files.create(path)), this.run);
  }

  async open(path: string): Promise<VolumeFile> {
    return new TimedFile(await this.run('open', () => this.files.open(path)), this.run);
  }

  async openSynced(path: string): Promise<VolumeFile> {
    return synced(await this.open(path));
  }

  async openToRead(path: string): Promise<ReadableFile> {
    const file = await this.run('openToRead', () => this.files.openToRead(path));
    return new TimedReadableFile(file, this.run);
  }

  claim(path: string, content: Uint8Array): Promise<void> {
    return this.run('claim', () => this.files.claim(path, content));
  }

  read(path: string): Promise<Buffer> {
    return this.run('read', () => this.files.read(path));
  }

  list(directory: string): Promise<string[]> {
    return this.run('list', () => this.files.list(directory));
  }

  makeDirectory(path: string): Promise<void> {
    return this.run('makeDirectory', () => this.files.makeDirectory(path));
  }

  rename(from: string, to: string): Promise<void> {
    return this.run('rename', () => this.files.rename(from, to));
  }

  remove(path: string): Promise<void> {
    return this.run('remove', () => this.files.remove(path));
  }

  syncDirectory(path: string): Promise<void> {
    return this.run('syncDirectory', () => this.files.syncDirectory(path));
  }
}

class TimedReadableFile<File extends ReadableFile> implements ReadableFile {
  constructor(
    protected readonly file: File,
    protected readonly run: Run,
  ) {}

  size(): Promise<number> {
    return this.run('size', () => this.file.size());
  }

  read(position: number, bytes: number): Promise<Buffer> {
    return this.run('read', () => this.file.read(position, bytes));
  }

  close(): Promise<void> {
    return this.run('close', () => this.file.close());
  }
}

class TimedFile extends TimedReadableFile<VolumeFile> implements VolumeFile {
  /** The caller may not change its buffer before the write has ended. */
  write(bytes: Uint8Array, position: number): Promise<void> {
    return this.run('write', () => this.file.write(bytes, position));
  }

  datasync(): Promise<void> {
    return this.run('datasync', () => this.file.datasync());
  }
}

type Run = <T>(operation: Operation, act: () => Promise<T>) => Promise<T>;

/** Runs an operation when the disk begins it, and delivers the result to the process. */
function inTime(lifetime: Lifetime, timeline: Timeline, turn: Turn): Run {
  return (operation, act) =>
    new Promise((resolve) => {
      turn(operation, () => {
        if (!lifetime.isAlive) return;
        timeline.expectPromises();
        const work = act();
        const ended = () => lifetime.enter(() => resolve(work));
        work.then(ended, ended);
      });
    });
}
