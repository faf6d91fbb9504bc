import {
  FaultyFiles,
  type FaultyFilesOptions,
  type FileFault,
  type FileOperation,
  type ReadableFile,
  synced,
  type VolumeFile,
  type VolumeFiles,
} from '@quorate/raft/internals';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import type { Lifetime } from './lifetime.js';

/** How a process ends. After a power loss, writes without a sync may be lost. */
export type CrashKind = 'kill' | 'power-loss';

/**
 * Operations that wait for the disk. The others only change the memory of the operating system, and take no
 * time.
 */
const waits: ReadonlySet<Operation> = new Set([
  'create',
  'datasync',
  'syncDirectory',
  'makeDirectory',
  'read',
]);

/** Operations that fail, and their probability. */
export interface Failing {
  readonly operations: ReadonlySet<Operation>;
  readonly chance: number;
}

/** The process crashes during the n-th matching operation from now on; `left` is n. */
export interface CrashPoint {
  readonly matches: (operation: FileOperation) => boolean;
  left: number;
}

/** The disk of one machine. It can be slow or full, fail or hang. Its contents survive the processes. */
export class Disk {
  full = false;
  failing: Failing | null = null;
  /** Factor for `latencyMs`. */
  slowness = 1;
  /** Replaces `latencyMs` for the syncs of files. */
  syncMs: Span | null = null;
  /** Set if the process should crash during an operation. */
  crashPoint: CrashPoint | null = null;
  /** Operations that wait because the disk hangs; null if it does not. */
  private stalled: (() => void)[] | null = null;
  private files: FaultyFiles;
  /** How the last process ended, until its effect on the files is computed. */
  private crash: CrashKind | null = null;
  private readonly options: FaultyFilesOptions;

  constructor(
    public latencyMs: Span,
    private readonly timeline: Timeline,
    private readonly random: Random,
    /** Called when the process has crashed during an operation. */
    private readonly crashed: () => void,
  ) {
    this.options = { random: () => random.next(), fault: (operation) => this.fault(operation) };
    this.files = new FaultyFiles(this.options);
  }

  /** The file system for a process that starts now. */
  filesFor(lifetime: Lifetime): VolumeFiles {
    const turn: Turn = (operation, act) => this.turn(operation, act);
    return new TimedFiles(this.atRest, lifetime, this.timeline, turn);
  }

  /** The contents of the disk while no process runs. */
  get atRest(): FaultyFiles {
    if (this.crash !== null) this.files = this.files.restart(this.crash, this.options);
    this.crash = null;
    return this.files;
  }

  /** The process has ended. */
  loseProcess(kind: CrashKind): void {
    this.crash = kind;
    this.crashPoint = null;
  }

  /** Copies the disk of a machine that is down. Both change independently afterwards. */
  copyFrom(other: Disk): void {
    const files = other.atRest;
    this.files = files.restart('kill', this.options);
    other.files = files.restart('kill', other.options);
  }

  /** Takes an image of the disk while its machine is down. @returns a function that restores the image, once */
  save(): () => void {
    const files = this.atRest;
    const image = files.restart('kill', this.options);
    this.files = files.restart('kill', this.options);
    return () => {
      this.files = image;
      this.crash = null;
    };
  }

  wipe(): void {
    this.files = new FaultyFiles(this.options);
    this.crash = null;
  }

  /** New operations hang until `resume` is called. */
  stall(): void {
    this.stalled ??= [];
  }

  /** Continues all operations that hang. */
  resume(): void {
    const waiting = this.stalled ?? [];
    this.stalled = null;
    for (const act of waiting) act();
  }

  private turn(operation: Operation, act: () => void): void {
    const { timeline, slowness, random } = this;
    const latencyMs = (operation === 'datasync' ? this.syncMs : null) ?? this.latencyMs;
    if (this.stalled !== null) this.stalled.push(() => this.turn(operation, act));
    else if (waits.has(operation)) timeline.after(random.between(latencyMs) * slowness, act);
    else act();
  }

  private fault(operation: FileOperation): FileFault | null {
    const { kind, grows } = operation;
    if (this.isCrashPoint(operation)) {
      this.crashPoint = null;
      this.crashed();
      return 'crash';
    }
    if (this.full && grows) return 'ENOSPC';
    const { failing } = this;
    return failing?.operations.has(kind) === true && this.random.chance(failing.chance)
      ? 'EIO'
      : null;
  }

  private isCrashPoint(operation: FileOperation): boolean {
    const { crashPoint } = this;
    return crashPoint?.matches(operation) === true && --crashPoint.left <= 0;
  }
}

export type Operation = keyof VolumeFiles | keyof VolumeFile;

/** Calls `act` when the disk begins the operation: at once, later, or never. */
export type Turn = (operation: Operation, act: () => void) => void;

/**
 * The file system of one process. Operations take virtual time. Their results reach the process when it is
 * awake, and never after its end.
 */
class TimedFiles implements VolumeFiles {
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
