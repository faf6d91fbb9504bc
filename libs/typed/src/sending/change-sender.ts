import type { NodeId, SteadyClock } from '@quorate/raft';
import { encodeCommand, type Header, splitIntoParts, type Verdict } from '../commands.js';
import type { TypedMachine } from '../typed-machine.js';
import type { Proposer } from './proposer.js';

/** How often a replica in the queue checks whether the present turn has run out. */
const pollMs = 25;
/** A round trip that took longer says more about an election or a pause than about the next round trip. */
const maxTripMs = 1000;
/** Before a run that takes longer than this is repeated, the changes that others have in flight get this time to arrive. */
const settleMs = 100;

/** A replica that sends nothing for this time loses its turn, unless it has said that it needs longer. */
export const turnMs = 400;
/** A connection also closes when an action has blocked its process for longer than this. That replica still runs. */
const silenceMs = 3000;

/** Sends the changes of one replica, each in its turn. One change is in flight at a time. */
export class ChangeSender {
  private readonly turns: Turns;
  private hasTimer = false;
  private wake: (() => void) | null = null;
  /** The round trip of the last change if it was refused, else 0. */
  private refusedTripMs = 0;

  /** @param isBusy whether this replica has something to send */
  constructor(
    private readonly proposer: Proposer,
    private readonly machine: TypedMachine,
    private readonly isBusy: () => boolean,
  ) {
    const { node, clock, id: self } = proposer;
    this.turns = new Turns(clock, (id) => id === self || node.internals.isConnected(id));
  }

  applied(header: Header, isAccepted: boolean): void {
    this.turns.applied(header, isAccepted);
    const holder = this.turns.holder();
    // A leader delays the news of a commit for a follower without calls in flight, but the holder waits for its turn.
    if (holder !== null) this.proposer.node.internals.sendWaiting(holder);
    this.look();
  }

  /** Resolves when no other replica has the turn. @throws RaftError with the outcome `not-applied` */
  async awaitTurn(deadline: number): Promise<void> {
    const { turns, proposer } = this;
    const { id: from } = proposer;
    while ((turns.holder() ?? from) !== from) {
      if (proposer.clock.now() >= deadline) throw proposer.tooLate();
      if (turns.has(from)) await proposer.pause(pollMs, (wake) => (this.wake = wake));
      else await proposer.prepare(encodeCommand({ from, type: 'ask' }), deadline);
      this.wake = null;
    }
  }

  /**
   * Resolves with false if another change came first, and with `full` for the quota. Then this change was not applied, and never will be.
   * @param change was made from the present state, with no `await` since
   * @param runMs the time that it took to make the change
   */
  async send(change: Uint8Array, runMs: number, deadline: number): Promise<Verdict> {
    const { proposer } = this;
    const { id: from, clock } = proposer;
    const { version } = this.machine.history;
    const needMs = Math.ceil(runMs + this.refusedTripMs);
    for (const { part, bytes } of splitIntoParts(change)) {
      const sentAt = clock.now();
      const header = { from, type: 'change', version, needMs, ...(part && { part }) } as const;
      const command = encodeCommand(header, bytes);
      const end = part === undefined ? deadline : proposer.deadline();
      const isLast = part === undefined || part.position === part.count - 1;
      const sent = isLast ? proposer.propose(command, end) : proposer.prepare(command, end);
      const verdict = await sent;
      if (verdict === true) continue;
      if (verdict === 'full') return verdict;
      this.refusedTripMs = Math.min(clock.now() - sentAt, maxTripMs);
      if (runMs > settleMs) await proposer.pause(settleMs);
      return false;
    }
    this.refusedTripMs = 0;
    return true;
  }

  /** Uses this replica's turn or passes it on, also if it comes because another replica's turn has run out. */
  private look(): void {
    const { turns } = this;
    const { id, clock } = this.proposer;
    const holder = turns.holder();
    if (holder === null || holder === id) this.wake?.();
    if (holder === id && !this.isBusy()) clock.soon(() => this.passUnusedTurn());
    if (this.hasTimer || !turns.has(id)) return;
    this.hasTimer = true;
    clock.setTimer(pollMs, () => {
      this.hasTimer = false;
      this.look();
    });
  }

  private passUnusedTurn(): void {
    const { turns, proposer } = this;
    const { id: from } = proposer;
    // Without a session, the turn comes from entries before the start of this process.
    if (turns.holder() !== from || this.isBusy() || !proposer.hasSession) return;
    turns.leave(from);
    // If this fails, the turn runs out.
    proposer.prepare(encodeCommand({ from, type: 'pass' })).catch(() => undefined);
  }
}

/**
 * The order in which replicas send while their changes collide. Without turns the leader would always be first. Each replica
 * derives the order from the log and its own clock. If two disagree, a change is refused and made again: nothing worse.
 */
export class Turns {
  /** The replicas in their order, each with the length of its turn. Empty while one replica writes alone. */
  private readonly queue = new Map<NodeId, number>();
  /** When the first replica in the queue has got its turn, or has last used it. */
  private since = 0;
  /** Whether that replica was connected at `since`. After a slow action, a running replica may not be connected yet. */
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
      // A long turn can end early, and the next replica still gets a whole turn.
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
