import type { NodeProcess } from '@quorate/contract';
import type { InitialMember } from '@quorate/raft';
import { setElectionDeadline } from '@quorate/raft/internals';
import { type CrashKind, type Network, type Random, SimMachine } from '@quorate/raft-sim/parts';
import { startTime } from '../protocol.js';
import { describeProcess, urlOf, type WatchedMachine } from './run.js';
import { openNode, type RunningNode, type SharedByNodes } from './running-node.js';

/** What all machines of a simulation share. */
export interface Surroundings extends SharedByNodes {
  readonly random: Random;
  readonly network: Network;
  /** Applies the present partition to a node, which has no faults after its start. */
  cutLinksOf(machine: Machine): void;
}

/** Time for one operation of a disk. */
const diskMs = [0.3, 1.5] as const;

/** How wrong the clocks of a machine are. */
export interface ClockError {
  /** Speed of the monotonic clock; 1 is correct. */
  readonly rate: number;
  /** How far the wall clock is ahead. */
  readonly aheadMs: number;
}

export const noClockError: ClockError = { rate: 1, aheadMs: 0 };

/** A machine that runs the key-value store, and that the visitor controls. */
export class Machine extends SimMachine<RunningNode> implements WatchedMachine {
  readonly httpPort: number;
  readonly raftPort: number;
  /** The list for the next start; empty for a node that waits to be added. */
  initialMembers: readonly InitialMember[] = [];
  /** The length of each election timer that starts from now on; null for a random length. */
  electionTimeoutMs: number | null = null;
  #isStopping = false;
  #exitSignal: string | null = null;
  #clock: ClockError = noClockError;
  /** Of the data on the disk, as of the last process's end. */
  #clusterId: string | null = null;
  #wipedAt: number | undefined;

  /** @param position 0 for the first machine of the simulation */
  constructor(
    private readonly simulation: Surroundings,
    position: number,
  ) {
    const raftPort = 9000 + position;
    super(`n${position + 1}`, `localhost:${raftPort}`, diskMs, simulation);
    this.httpPort = 8000 + position;
    this.raftPort = raftPort;
  }

  /** The running node; null while there is none. A paused node answers nothing. */
  get node(): RunningNode | null {
    return this.process;
  }

  get isUp(): boolean {
    return this.lifetime !== null;
  }

  /** When the election timer runs out, ms since the start; null if none runs. */
  get electionAt(): number | null {
    const leftMs = this.node?.raft.status.electionInMs ?? null;
    if (leftMs === null || this.isPaused) return null;
    return this.timeline.now + leftMs / this.#clock.rate;
  }

  /** Lets the running election timer end after this time, unless the node resets it before. */
  setElectionTimer(ms: number): void {
    const { node, lifetime } = this;
    if (node === null || lifetime === null || this.electionAt === null) return;
    this.timeline.expectPromises();
    setElectionDeadline(node.raft, lifetime.now + ms);
  }

  describe(): NodeProcess {
    const { httpPort, starts, isUp } = this;
    const exitSignal = this.#exitSignal;
    return {
      ...describeProcess(this, exitSignal),
      ...(this.#isStopping && { state: 'stopping' }),
      pid: isUp ? httpPort : null,
      httpPort,
      exitCode: isUp || exitSignal !== null || starts === 0 ? null : 0,
      clusterId: this.node?.raft.status.clusterId ?? this.#clusterId,
      wipedAt: this.#wipedAt,
    };
  }

  /** Resolves when the node accepts requests. */
  async start(): Promise<void> {
    if (this.isUp) return;
    const { id, disk, random, initialMembers, simulation } = this;
    const electionTimeoutMs = () => this.electionTimeoutMs;
    const parts = { id, url: urlOf(id), disk, random, initialMembers, electionTimeoutMs };
    await new Promise<void>((resolve, reject) => {
      this.launch({
        open: (lifetime, transport) => {
          lifetime.drift(this.#clock.rate);
          lifetime.setWall(this.#clock.aheadMs);
          return openNode(
            { ...parts, run: `${id}.${this.starts}`, lifetime, transport },
            simulation,
          );
        },
        opened: () => {
          simulation.cutLinksOf(this);
          resolve();
        },
        failed: reject,
      });
    });
  }

  /** Ends the process after it has transferred its leadership and answered its calls. */
  async stop(): Promise<void> {
    const { node, lifetime } = this;
    this.resume();
    if (this.lifetime !== lifetime) return;
    if (node !== null) {
      this.#isStopping = true;
      await node.raft.close();
    }
    if (this.lifetime === lifetime) this.#end('kill', null);
  }

  kill(): void {
    this.#end('kill', 'killed');
  }

  /** Ends the process. Writes without a sync may be lost. */
  cutPower(): void {
    this.#end('power-loss', 'power cut');
  }

  /** Applies to this process and to later processes. */
  setClock(clock: ClockError): void {
    this.lifetime?.drift(clock.rate);
    this.lifetime?.setWall(clock.aheadMs - this.#clock.aheadMs);
    this.#clock = clock;
  }

  override pause(): void {
    if (this.node !== null && !this.#isStopping) super.pause();
  }

  async restart(): Promise<void> {
    await this.stop();
    await this.start();
  }

  /** Deletes the data. The node must be down. */
  wipe(): void {
    this.disk.wipe();
    this.#clusterId = null;
    this.#wipedAt = startTime + this.timeline.now;
  }

  protected crashInDisk(): void {
    this.cutPower();
  }

  #end(kind: CrashKind, signal: string | null): void {
    if (!this.isUp) return;
    this.#clusterId = this.node?.raft.status.clusterId ?? this.#clusterId;
    this.endProcess(kind);
    this.#isStopping = false;
    this.#exitSignal = signal;
  }
}
