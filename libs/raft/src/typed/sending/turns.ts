import type { NodeId } from '../../core/entry.js';
import type { SteadyClock } from '../../node/options.js';
import type { Header } from '../commands.js';

/** A replica that sends nothing for this time loses its turn, unless it has said that it needs longer. */
export const turnMs = 400;
/** A connection also closes when an action has blocked its process for longer than this. That replica still runs. */
const silenceMs = 3000;

/**
 * The order in which replicas send while their changes collide. Without it the leader would always be first. Each replica
 * derives the order from the log and its own clock. If two disagree, a change is refused and made again: nothing worse.
 */
export class Turns {
  /** The replicas in their order, each with the length of its turn. Empty while one replica writes alone. */
  private readonly queue = new Map<NodeId, number>();
  /** When the first replica in the queue has got its turn, or has last used it. */
  private since = 0;
  /** Whether it was connected then. After a slow action it may not be yet, although it runs. */
  private wasConnected = false;

  constructor(
    private readonly clock: Pick<SteadyClock, 'now'>,
    private readonly isConnected: (id: NodeId) => boolean,
  ) {}

  /** The replica that may send. null if any may. */
  holder(): NodeId | null {
    for (const [id, announcedMs] of this.queue) {
      const usedMs = this.clock.now() - this.since;
      if (usedMs < announcedMs && !this.hasDied(id, usedMs)) return id;
      this.queue.delete(id);
      // A long turn can end early, and the next replica still gets a whole one.
      this.beginTurn(this.since + Math.min(announcedMs, usedMs));
    }
    return null;
  }

  has(id: NodeId): boolean {
    return this.queue.has(id);
  }

  applied(header: Header, isAccepted: boolean): void {
    const { from } = header;
    if (header.type === 'ask') this.enter(from, turnMs);
    else if (header.type === 'pass') this.leave(from);
    else if (header.type === 'change') {
      const { part, needMs } = header;
      const isDone = isAccepted && (part === undefined || part.position === part.count - 1);
      if (!isDone) return this.enter(from, Math.max(turnMs, 2 * needMs));
      this.leave(from);
      // Its callers are likely to call again, and asking for each turn would double the entries.
      if (this.queue.size > 0) this.enter(from, turnMs);
    }
  }

  leave(id: NodeId): void {
    const wasFirst = this.holder() === id;
    this.queue.delete(id);
    if (wasFirst) this.beginTurn(this.clock.now());
  }

  /** A replica that is in the queue keeps its place. */
  private enter(id: NodeId, lengthMs: number): void {
    const isFirst = (this.holder() ?? id) === id;
    this.queue.set(id, lengthMs);
    if (isFirst) this.beginTurn(this.clock.now());
  }

  private beginTurn(since: number): void {
    const [first] = this.queue.keys();
    this.since = since;
    this.wasConnected = first !== undefined && this.isConnected(first);
  }

  private hasDied(id: NodeId, usedMs: number): boolean {
    return usedMs >= turnMs && usedMs < silenceMs && this.wasConnected && !this.isConnected(id);
  }
}
