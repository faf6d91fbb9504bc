import type { Member } from '../../src/core/configuration.js';
import type { Answer, Effects, LogWrite } from '../../src/core/effects.js';
import type { Entry, HardState, LogIndex, NodeId } from '../../src/core/entry.js';
import type { CoreEvent } from '../../src/core/event.js';
import type { Input } from '../../src/core/input.js';
import type { Outbound } from '../../src/core/message.js';
import {
  defaultElections,
  defaultLimits,
  defaultTiming,
  type Elections,
  type Limits,
} from '../../src/core/options.js';
import { RaftCore } from '../../src/core/raft-core.js';
import { type LogBase, noBase, type SnapshotTask } from '../../src/core/snapshot.js';
import type { CoreStatus } from '../../src/core/status.js';
import { LogImage } from '../../src/storage/log-image.js';
import { TestSnapshots } from './snapshots.js';

/** The content of a server's disk when the server starts. */
export interface Volume {
  readonly incarnation: string;
  readonly hardState: HardState;
  readonly base?: LogBase;
  readonly commitIndex?: LogIndex;
  readonly entries: readonly Entry[];
}

/** Options of a server, where they differ from the default. */
export interface ServerOptions {
  readonly limits: Partial<Limits>;
  readonly leaseReads: boolean;
  readonly readsLog: boolean;
  readonly elections: Partial<Elections>;
}

export type EntriesRead = Extract<Input, { type: 'entries-read' }>;

/** One core with a simulated disk, state machine and snapshot store. Collects answers and events. */
export class Server {
  core: RaftCore;
  isUp = true;
  hasSlowDisk = false;
  /** How long the machine has been suspended, in ms. The monotonic clock lags by this much. */
  slept = 0;
  /** The durable state: all that is left after a crash. */
  disk = new LogImage();
  /** Set by a test, to change or delay the result of each read from the log. */
  changeRead = (read: EntriesRead): EntriesRead | null => read;
  /** Writes that are not complete yet, oldest first. */
  writes: LogWrite[] = [];
  /** Answers, events and committed entries since the server last started. */
  answers: Answer[] = [];
  events: CoreEvent[] = [];
  committed: Entry[] = [];
  /** The state machine: the list of all applied commands. */
  applied: string[] = [];
  /** Index of the snapshot that the state machine was restored from; 0 for none. */
  restoredIndex: LogIndex = 0;
  snapshots: TestSnapshots;
  /** Messages that must not leave before a write is durable. */
  private held: Outbound[] = [];

  constructor(
    readonly id: NodeId,
    private volume: Volume,
    private readonly options: ServerOptions,
    now: number,
  ) {
    this.snapshots = new TestSnapshots(id);
    // The first random number starts the lease clock and the sessions. With 0, tests can name the sessions 1, 2, and so on.
    this.core = this.start(now, [0]);
  }

  get incarnation(): string {
    return this.volume.incarnation;
  }

  /** Passes one input to the core. Holds back the messages that depend on a write. */
  step(now: number, input: Input): Effects {
    const effects = this.core.step(now - this.slept, input, now);
    if (effects.write !== null) this.writes.push(effects.write);
    this.held.push(...effects.messages.filter(({ after }) => after > 0));
    for (const task of effects.snapshots) this.follow(task);
    for (const entry of effects.committed) this.apply(entry);
    this.answers.push(...effects.answers);
    this.events.push(...effects.events);
    return effects;
  }

  /** Executes a snapshot task and returns the input that reports its result, or null for no result. */
  outcome(task: SnapshotTask): Input | null {
    if (task.type === 'take') return this.takeSnapshot();
    if (task.type === 'read') {
      const { to, session, snapshot, offset } = task;
      const data = this.snapshots.read(snapshot, offset);
      return { type: 'snapshot-read', to, session, snapshot, offset, data };
    }
    if (task.type === 'read-entries') {
      const { to, from, maxBytes } = task;
      const { base, entries } = this.disk;
      if (from <= base.index) throw new Error(`${this.id} reads entry ${from}, which it compacted`);
      const result = entries.batch(from - base.index - 1, maxBytes, Infinity);
      return this.changeRead({ type: 'entries-read', to, from, result });
    }
    if (task.type !== 'store') return null;
    const { snapshot, offset, data } = task;
    const received = this.snapshots.receive(snapshot, offset, data);
    return { type: 'snapshot-stored', snapshot, received };
  }

  takeSnapshot(): Input {
    const meta = this.core.snapshotMeta(this.core.commitIndex);
    return { type: 'snapshot-taken', snapshot: this.snapshots.save(meta, this.applied) };
  }

  /** When the core needs its next tick, in the time of the test. */
  get nextDeadline(): number {
    return this.core.nextDeadline() + this.slept;
  }

  status(now: number): CoreStatus {
    return this.core.status(now - this.slept);
  }

  staleness(now: number): number {
    return this.core.staleness(now - this.slept, now, this.core.commitIndex);
  }

  /** Completes the oldest write. Returns its id and the messages that waited for it; null for no write. */
  finishWrite(): { readonly write: number; readonly released: readonly Outbound[] } | null {
    const write = this.writes.shift();
    if (write === undefined) return null;
    this.disk.apply([write]);
    const released = this.held.filter(({ after }) => after <= write.id);
    this.held = this.held.filter(({ after }) => after > write.id);
    return { write: write.id, released };
  }

  /** Simulates a power failure and a restart: only durable state is left. */
  restart(now: number): void {
    const { hardState, base, commitIndex, entries } = this.disk;
    this.volume = { ...this.volume, hardState, base, commitIndex, entries: [...entries] };
    this.core = this.start(now);
  }

  /** Restarts under the same id with an empty volume. */
  wipe(now: number, incarnation: string): void {
    this.volume = { incarnation, hardState: { term: 0, votedFor: null }, entries: [] };
    this.snapshots = new TestSnapshots(this.id);
    this.core = this.start(now);
  }

  private start(now: number, firstDraws: number[] = []): RaftCore {
    const { incarnation, hardState, base = noBase, commitIndex = 0, entries } = this.volume;
    this.isUp = true;
    this.hasSlowDisk = false;
    this.disk = new LogImage();
    this.disk.apply([{ id: 0, hardState, base, commit: commitIndex, entries }]);
    this.writes = [];
    this.held = [];
    this.answers = [];
    this.events = [];
    this.restore();
    return new RaftCore({
      id: this.id,
      incarnation,
      hardState,
      base,
      entries,
      commitIndex,
      snapshot: this.snapshots.latest,
      timing: defaultTiming,
      elections: { ...defaultElections, ...this.options.elections },
      limits: { ...defaultLimits, ...this.options.limits },
      readsLog: this.options.readsLog,
      leaseReads: this.options.leaseReads,
      random: () => firstDraws.shift() ?? timeoutDraw(this.id),
      now: now - this.slept,
    });
  }

  private follow(task: SnapshotTask): void {
    if (task.type === 'restore') this.restore();
    else if (task.type === 'compact') this.disk.compact(task.keepAfter);
  }

  /** Restores the state machine from the latest snapshot. */
  private restore(): void {
    this.applied = [...this.snapshots.load()];
    this.restoredIndex = this.snapshots.latest?.index ?? 0;
    this.committed = [];
  }

  private apply(entry: Entry): void {
    this.committed.push(entry);
    if (entry.type === 'command') this.applied.push(Buffer.from(entry.data).toString());
  }
}

/**
 * The "random" number that decides a server's election timeout: 0.5 for S1, more for each later server.
 * So timeouts differ, and S1 has the shortest.
 */
function timeoutDraw(id: NodeId): number {
  return Math.min(0.99, 0.45 + Number(id.slice(1)) / 20);
}

/** A member with the incarnation of its first volume, for example `S1#1`. */
export function member(id: NodeId, role: Member['role'] = 'voter'): Member {
  return {
    id,
    address: `${id}.test:9000`,
    incarnation: `${id}#1`,
    role,
    promote: false,
    attributes: {},
  };
}
