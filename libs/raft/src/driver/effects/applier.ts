import { EntryList } from '../../core/entry-list.js';
import {
  entrySize,
  type Entries,
  type Entry,
  type LogIndex,
  type NodeId,
} from '../../core/entry.js';
import type { Message } from '../../core/message.js';
import { isTimeEntry } from '../../replica/sessions/session-entry.js';
import type { Scheduler } from '../clock.js';
import type { NodeContext } from '../context.js';

/** Time to apply entries without a break, so that a long backlog does not delay heartbeats and votes. */
export const sliceMs = 5;
/** Code runs slowly at first, so a starting node applies this many small entries however long they take. */
const shortLogEntries = 32;

/** A larger entry may hold many operations, and a time entry may end many deadlines. */
const isSmall = (entry: Entry) => entry.data.length <= 1024 && !isTimeEntry(entry);

/** Passes committed entries to the state machine, in order and in short slices. */
export class Applier {
  /** Size of the entries that wait to be applied. */
  waitingBytes = 0;
  /** Whether the state is being replaced by a snapshot. */
  isHeld = false;
  /** Set during the node's first step, so that a short log is applied when `open()` resolves. */
  isStarting = false;
  private backlog: Entries[] = [];
  /** The position of the next entry in `backlog[0]`. */
  private position = 0;
  private applied: LogIndex = 0;
  private paused = false;
  /** Set while a snapshot reads the live state: see `freeze`. */
  private frozen: { replaced(): void } | null = null;
  private stopped = false;

  constructor(
    private readonly driver: {
      apply(entry: Entry): void;
      /** Entries were applied. */
      advanced(): void;
    },
    private readonly clock: Pick<Scheduler, 'now' | 'soon'>,
  ) {}

  /** The index of the last entry that the state machine has applied (paper figure 2: lastApplied). */
  get appliedIndex(): LogIndex {
    return this.applied;
  }

  /** Number of entries that wait to be applied. */
  get waiting(): number {
    return this.backlog.reduce((sum, { length }) => sum + length, 0) - this.position;
  }

  /** Whether committed entries wait for a snapshot: see `freeze`. */
  get waitsForSnapshot(): boolean {
    return this.frozen !== null && this.backlog.length > 0;
  }

  push(entries: Entries): void {
    if (entries.length === 0) return;
    this.backlog.push(entries);
    this.waitingBytes += EntryList.of(entries).size;
    if (this.mayApply) this.runSlice();
  }

  /**
   * Keeps the state as it is until `unfreeze`, so that a snapshot can read it. Committed entries wait in the backlog.
   * @param replaced is called if a leader's snapshot is about to replace the state all the same
   */
  freeze(replaced: () => void): void {
    this.frozen = { replaced };
  }

  /** Continues in a later turn, because the caller may be in the middle of a step or of a snapshot. */
  unfreeze(): void {
    this.frozen = null;
    if (!this.paused) this.pause();
  }

  /** Stops applying before the state is replaced by a snapshot. Drops the backlog, because the snapshot covers it. */
  hold(): void {
    this.isHeld = true;
    this.backlog = [];
    this.waitingBytes = 0;
    this.position = 0;
    this.frozen?.replaced();
  }

  /** The state now includes all entries up to `index`. Continues with the next entry. */
  resumeAt(index: LogIndex): void {
    this.isHeld = false;
    this.applied = index;
    if (this.mayApply) this.runSlice();
  }

  stop(): void {
    this.stopped = true;
    this.backlog = [];
  }

  private get mayApply(): boolean {
    return !this.paused && !this.isHeld && this.frozen === null;
  }

  private runSlice(): void {
    const { driver, clock } = this;
    const end = clock.now() + sliceMs;
    const unbrokenUpTo = this.isStarting ? this.applied + shortLogEntries : 0;
    for (let entry = this.take(); entry !== undefined; entry = this.take()) {
      driver.apply(entry);
      if (this.stopped) return;
      this.applied = entry.index;
      // A scan may have frozen the state of this entry.
      if (!this.mayApply) break;
      if (entry.index < unbrokenUpTo && isSmall(entry)) continue;
      // Only a command ends a slice, so a node has applied its no-op, and is ready, when `bootstrap()` resolves.
      if (entry.type === 'configuration' || entry.type === 'noop' || clock.now() < end) continue;
      this.pause();
      break;
    }
    driver.advanced();
  }

  private take(): Entry | undefined {
    const piece = this.backlog[0];
    if (piece === undefined) return undefined;
    const entry = piece.at(this.position++);
    if (entry !== undefined) this.waitingBytes -= entrySize(entry);
    if (this.position === piece.length) {
      this.backlog.shift();
      this.position = 0;
    }
    return entry;
  }

  private pause(): void {
    this.paused = true;
    this.clock.soon(() => {
      if (this.stopped) return;
      this.paused = false;
      if (this.mayApply) this.runSlice();
    });
  }
}

/**
 * Delays a follower's answers to append requests while too many committed entries wait to be applied. The leader then
 * sends no more. Otherwise a follower that catches up could receive the log faster than it applies it, and would hold
 * all of it in memory.
 */
export class ApplyBrake {
  /** Only the latest answer, because it acknowledges the earlier requests too. */
  private delayed: { readonly to: NodeId; readonly message: Message } | null = null;
  /** The node's own log is in memory at its start anyway, and a quorum may need the node before the log is applied. */
  private replayedBytes = 0;

  constructor(
    private readonly driver: Pick<NodeContext, 'tuning' | 'send'>,
    private readonly applier: Pick<Applier, 'waitingBytes'>,
  ) {}

  /** Returns whether the message is delayed. If not, the caller sends it. */
  delays(to: NodeId, message: Message): boolean {
    if (message.type !== 'append-response') return false;
    this.delayed = this.isBehind ? { to, message } : null;
    return this.delayed !== null;
  }

  /** Call this after the first step of the core. */
  started(): void {
    this.replayedBytes = this.applier.waitingBytes;
  }

  /** Call this after entries were applied. */
  advanced(): void {
    this.replayedBytes = Math.min(this.replayedBytes, this.applier.waitingBytes);
    const { delayed } = this;
    if (delayed !== null && !this.isBehind) this.driver.send(delayed.to, delayed.message);
  }

  private get isBehind(): boolean {
    const bytes = this.applier.waitingBytes - this.replayedBytes;
    return bytes > this.driver.tuning.limits.maxUncommittedBytes;
  }
}
