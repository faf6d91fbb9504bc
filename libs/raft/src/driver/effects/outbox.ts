import type { Message, Outbound } from '../../core/message.js';
import type { NodeId } from '../../core/entry.js';
import type { NodeContext } from '../context.js';
import type { SteadyClock } from '../options.js';

/** The maximum number of messages that wait for the disk, so that a stalled disk does not fill the memory. */
const maxHeld = 4096;

/** How long a busy leader's notice of a new commit index waits for another message to the peer. */
const noticeDelayMs = 5;

/**
 * The leader is busy once entries have followed this many notices in a row within `noticeDelayMs`.
 * One proves nothing, because a time entry can fall close to a sparse write.
 */
const busyStreak = 2;

/**
 * Sends the core's messages. A message that depends on a disk write is held back until that write is durable (paper
 * figure 2: "updated on stable storage before responding"). Dropping a message is safe in Raft,
 * because requests are retried.
 *
 * A busy leader sends a notice of the commit index together with the next message to the same peer,
 * which saves a message for each write. Otherwise it leaves immediately, for the peer's watchers.
 */
export class Outbox {
  private held: Outbound[] = [];
  private durable = 0;
  private overflowing = false;
  /** The latest message that may wait, for each peer. */
  private readonly waiting = new Map<NodeId, Message>();
  private cancelTimer: (() => void) | null = null;
  /** When the latest notice was posted, or null if entries have been sent since. */
  private noticedAt: number | null = null;
  /** How many notices in a row were soon followed by entries. */
  private streak = 0;

  constructor(
    private readonly driver: Pick<NodeContext, 'send' | 'tell'>,
    private readonly clock: SteadyClock,
  ) {}

  /** Number of messages that wait for the disk. */
  get size(): number {
    return this.held.length;
  }

  post(messages: readonly Outbound[]): void {
    for (const outbound of messages) {
      if (outbound.mayWait === true) this.postNotice(outbound);
      else if (outbound.after <= this.durable) this.send(outbound);
      else this.hold(outbound);
    }
  }

  release(durable: number): void {
    this.durable = durable;
    this.overflowing = false;
    if (this.held.length === 0) return;
    const waiting = this.held;
    this.held = [];
    this.post(waiting);
  }

  /** Sends the message that waits for this peer now, if there is one. */
  sendWaiting(to: NodeId): void {
    const message = this.waiting.get(to);
    if (message === undefined) return;
    this.waiting.delete(to);
    this.driver.send(to, message);
  }

  stop(): void {
    this.cancelTimer?.();
  }

  private send({ to, message }: Outbound): void {
    // An append request contains everything that a notice of the commit index does.
    if (message.type === 'append-request') {
      this.waiting.delete(to);
      if (message.entries.length > 0) this.updateStreak();
    } else this.sendWaiting(to);
    this.driver.send(to, message);
  }

  private updateStreak(): void {
    if (this.noticedAt === null) return;
    this.streak = this.clock.now() - this.noticedAt < noticeDelayMs ? this.streak + 1 : 0;
    this.noticedAt = null;
  }

  private postNotice(notice: Outbound): void {
    this.noticedAt = this.clock.now();
    if (this.streak < busyStreak) this.send(notice);
    else this.wait(notice);
  }

  private wait({ to, message }: Outbound): void {
    this.waiting.set(to, message);
    this.cancelTimer ??= this.clock.setTimer(noticeDelayMs, () => {
      this.cancelTimer = null;
      for (const [peer, last] of this.waiting) this.driver.send(peer, last);
      this.waiting.clear();
    });
  }

  private hold(outbound: Outbound): void {
    this.held.push(outbound);
    if (this.held.length <= maxHeld) return;
    this.held.shift();
    // Reported once. More messages are dropped until the next write is durable.
    if (!this.overflowing) this.driver.tell({ type: 'outbox-full', held: maxHeld });
    this.overflowing = true;
  }
}
