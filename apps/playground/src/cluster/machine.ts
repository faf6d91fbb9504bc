import type { NodeProcess, ProcessState } from '@quorate/contract';
import type { InitialMember } from '@quorate/raft';
import { setElectionDeadline, type CoreOptions, type RaftCore } from '@quorate/raft/internals';
import {
  Disk,
  type Ending,
  Lifetime,
  type Random,
  type Network,
  type SafetyWatch,
  type Timeline,
} from '@quorate/raft-sim/parts';
import { startTime } from '../protocol.js';
import { type Links } from './links.js';
import { openNode, type RunningNode } from './running-node.js';
import type { WatchedMachine } from './run.js';
import type { Setup } from './setup.js';

/** What all machines of a simulation share. */
export interface Surroundings {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly links: Links;
  readonly network: Network;
  readonly safety: SafetyWatch;
  /** `begin` replaces it if the setup has a fault. */
  readonly createCore: (options: CoreOptions) => RaftCore;
  readonly setup: Setup;
  /** Applies the present partition to a node, which has no faults after its start. */
  cutLinksOf(machine: Machine): void;
}

/** Time for one operation of a disk. */
const diskMs = [0.3, 1.5] as const;

export interface Address {
  readonly id: string;
  readonly httpPort: number;
  readonly raftPort: number;
  /** `host:port` for other nodes. */
  readonly peers: string;
}

/** How wrong the clocks of a machine are. */
export interface ClockError {
  /** Speed of the monotonic clock; 1 is correct. */
  readonly rate: number;
  /** How far the wall clock is ahead. */
  readonly aheadMs: number;
}

export const noClockError: ClockError = { rate: 1, aheadMs: 0 };

/** One machine: its disk stays, and its process can end and start again. */
export class Machine implements WatchedMachine {
  readonly disk: Disk;
  readonly random: Random;
  /** The running node; null while there is none. A paused one answers nothing. */
  node: RunningNode | null = null;
  /** The length of each election timer that starts from now on; null for a random one. */
  electionTimeoutMs: number | null = null;
  private lifetime: Lifetime | null = null;
  private state: ProcessState = 'exited';
  private startedAt: number | null = null;
  private starts = 0;
  private exitSignal: string | null = null;
  private clock: ClockError = noClockError;

  constructor(
    private readonly simulation: Surroundings,
    readonly address: Address,
    private readonly initialMembers: readonly InitialMember[],
  ) {
    const { timeline, random } = simulation;
    this.random = random.fork();
    this.disk = new Disk(diskMs, timeline, random.fork(), () => this.cutPower());
  }

  get id(): string {
    return this.address.id;
  }

  /** The HTTP address that the node reports. */
  get url(): string {
    return `http://${this.id}`;
  }

  get isPaused(): boolean {
    return this.state === 'paused';
  }

  get isUp(): boolean {
    return this.state !== 'exited';
  }

  /** When the election timer runs out, ms since the start; null if none runs. */
  get electionAt(): number | null {
    const leftMs = this.node?.raft.status.electionInMs ?? null;
    if (leftMs === null || this.isPaused) return null;
    return this.simulation.timeline.now + leftMs / this.clock.rate;
  }

  /** Lets the running election timer end after this time, unless the node resets it before. */
  setElectionTimer(ms: number): void {
    const { node, lifetime } = this;
    if (node === null || lifetime === null || this.electionAt === null) return;
    this.simulation.timeline.expectPromises();
    setElectionDeadline(node.raft, lifetime.now + ms);
  }

  describe(): NodeProcess {
    const { id, url, state, startedAt, starts, exitSignal, isUp } = this;
    const { httpPort, raftPort } = this.address;
    return {
      id,
      state,
      pid: isUp ? httpPort : null,
      url,
      httpPort,
      raftPort,
      startedAt,
      restarts: Math.max(0, starts - 1),
      exitCode: isUp || exitSignal !== null || starts === 0 ? null : 0,
      exitSignal: isUp ? null : exitSignal,
      log: [],
    };
  }

  /** Runs `act` when the process is awake; never if it ends before. */
  enter(act: () => void): void {
    this.lifetime?.enter(act);
  }

  /** Resolves when the node accepts requests. */
  async start(): Promise<void> {
    if (this.lifetime !== null) return;
    const { timeline, network, links, safety, createCore, setup } = this.simulation;
    const lifetime = new Lifetime(timeline);
    this.lifetime = lifetime;
    lifetime.drift(this.clock.rate);
    lifetime.setWall(this.clock.aheadMs);
    this.starts++;
    this.startedAt = startTime + timeline.now;
    this.state = 'starting';
    const { id, url, address, disk, random, initialMembers } = this;
    const node = await openNode({
      id,
      url,
      address: address.peers,
      run: `${id}.${this.starts}`,
      initialMembers,
      disk,
      lifetime,
      timeline,
      network,
      random,
      safety,
      createCore,
      links,
      setup,
      electionTimeoutMs: () => this.electionTimeoutMs,
    });
    if (this.lifetime !== lifetime) return;
    this.node = node;
    this.simulation.cutLinksOf(this);
    this.state = 'running';
  }

  /** Ends the process after it has transferred its leadership and answered its calls. */
  async stop(): Promise<void> {
    const { node, lifetime } = this;
    this.resume();
    if (node !== null) {
      this.state = 'stopping';
      await node.raft.close();
    }
    if (lifetime !== null && this.lifetime === lifetime) this.ended(null);
  }

  kill(): void {
    if (this.lifetime !== null) this.ended('killed');
  }

  /** Ends the process. Writes without a sync may be lost. */
  cutPower(): void {
    if (this.lifetime !== null) this.ended('power cut', 'power-loss');
  }

  /** Applies to this process and the later ones. */
  setClock(clock: ClockError): void {
    this.lifetime?.drift(clock.rate);
    this.lifetime?.setWall(clock.aheadMs - this.clock.aheadMs);
    this.clock = clock;
  }

  pause(): void {
    if (this.state !== 'running') return;
    this.lifetime?.pause();
    this.state = 'paused';
  }

  resume(): void {
    if (!this.isPaused) return;
    this.lifetime?.resume();
    this.state = 'running';
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** Stops the node and deletes its data. */
  async wipe(): Promise<void> {
    await this.stop();
    this.disk.wipe();
  }

  private ended(signal: string | null, ending: Ending = 'kill'): void {
    this.lifetime?.end();
    void this.node?.transport.close();
    this.disk.loseProcess(ending);
    this.lifetime = null;
    this.node = null;
    this.exitSignal = signal;
    this.state = 'exited';
  }
}
