import type { NodeId } from '@quorate/raft';
import { type ProtocolRange, PROTOCOLS, type VolumeLock } from '@quorate/raft/internals';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import { type CrashKind, Disk } from './disk.js';
import { Lifetime } from './lifetime.js';
import { type Network, NetworkTransport } from './network.js';

/** Where a machine stores its log. A machine never runs two processes, so it needs no lock. */
export const volumePlace = {
  dir: '/volume',
  lock: (): Promise<VolumeLock> => Promise.resolve({ release: () => Promise.resolve() }),
};

/** What a process runs. */
interface Program<Process> {
  /** Opens a node with the program's own state machine. */
  open(lifetime: Lifetime, transport: NetworkTransport): Promise<Process>;
  /** The node is open. Neither this nor `failed` is called if the process has ended before. */
  opened(process: Process): void;
  failed(error: unknown): void;
}

/** One machine of the simulator or the playground. Its disk stays, and its process may end and start again. */
export abstract class SimMachine<Process> {
  readonly disk: Disk;
  readonly random: Random;
  /** The running process; null while the machine is down or a process still reads its log. */
  process: Process | null = null;
  /** The lifetime of the process, from the beginning of its start; null if there is no process. */
  lifetime: Lifetime | null = null;
  /** How many processes have begun to start. */
  starts = 0;
  /** The virtual time of the last start; null before the first start. */
  startedAt: number | null = null;
  /** The protocol versions for the next start. Fewer versions simulate an older version of the product. */
  protocols: ProtocolRange = PROTOCOLS;
  /** Whether its volume is a copy of another node's volume. */
  isCopy = false;
  protected readonly timeline: Timeline;
  private readonly network: Network;
  private transport: NetworkTransport | null = null;

  constructor(
    readonly id: NodeId,
    /** The address for the next start, `host:port`. */
    public address: string,
    diskMs: Span,
    shared: { readonly timeline: Timeline; readonly network: Network; readonly random: Random },
  ) {
    this.timeline = shared.timeline;
    this.network = shared.network;
    this.random = shared.random.fork();
    this.disk = new Disk(diskMs, this.timeline, shared.random.fork(), () => this.crashInDisk());
  }

  get isPaused(): boolean {
    return this.lifetime?.isAwake === false;
  }

  get state(): 'exited' | 'starting' | 'paused' | 'running' {
    if (this.lifetime === null) return 'exited';
    if (this.process === null) return 'starting';
    return this.isPaused ? 'paused' : 'running';
  }

  pause(): void {
    this.lifetime?.pause();
  }

  resume(): void {
    this.lifetime?.resume();
  }

  /** The disk has reached its `crashPoint`. Must end the process. */
  protected abstract crashInDisk(): void;

  /** Starts a process on a machine that is down. */
  protected launch(program: Program<Process>): void {
    const { id, address, protocols, isCopy, timeline, network } = this;
    const lifetime = new Lifetime(timeline);
    const transport = new NetworkTransport({ id, lifetime, isCopy }, address, network, protocols);
    this.lifetime = lifetime;
    this.transport = transport;
    this.starts++;
    this.startedAt = timeline.now;
    timeline.expectPromises();
    program.open(lifetime, transport).then(
      (process) =>
        lifetime.enter(() => {
          this.process = process;
          program.opened(process);
        }),
      (error: unknown) => lifetime.enter(() => program.failed(error)),
    );
  }

  /** Ends the process immediately, with its timers and connections. */
  protected endProcess(kind: CrashKind): void {
    this.lifetime?.end();
    void this.transport?.close();
    this.lifetime = null;
    this.process = null;
    this.disk.loseProcess(kind);
  }
}
