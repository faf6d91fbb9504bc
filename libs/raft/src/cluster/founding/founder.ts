import type { NodeId } from '../../core/entry.js';
import type {
  LocalIdentity,
  FoundingClaim,
  HelloTarget,
  InitialMember,
} from '../../transport/hello-parts.js';
import type { Clock } from '../../node/options.js';
import { inWords, type Obstacle } from './obstacle.js';
import { decideFounding, type FoundingDecision, quietMs, type Reply } from './rule.js';

/** Time between two rounds of probes of the other listed members, in milliseconds. */
const roundMs = 1000;
/** A shorter delay is not reported, because nodes that are started together do not all run at the same moment. */
const reportAfterMs = 1000;

export type Founding = Extract<FoundingDecision, { type: 'found' }>;

export interface FounderPorts extends Pick<Clock, 'now' | 'setTimer'> {
  identity(): LocalIdentity;
  /** Whether this node knows no members. */
  isEmpty(): boolean;
  /** See `FoundingClaim`. */
  claim(): Omit<FoundingClaim, 'initialMembers'>;
  /** See `RaftNodeOptions.foundingWaitMs`. */
  readonly waitMs: number;
  /** Asks which node answers at an address. Calls `done` once, after this call has returned. */
  probe(address: string, done: (reply: Reply) => void): void;
  /** The time since the last message from a leader, in milliseconds; null if there was none. */
  leaderContactMs(): number | null;
  /** Makes this node leave the cluster that it has voted in. */
  leave(): void;
  /** Founds the cluster. Calls `done` when the first entry is in the log, or the attempt has failed. */
  found(founding: Founding, done: () => void): void;
  /** The cluster cannot be founded yet. Called once for each new reason. */
  waits(why: Obstacle['type'], message: string): void;
}

/**
 * While this node's log is empty, probes the other members in its list, and founds the cluster when `decideFounding`
 * says so.
 */
export class Founder {
  private readonly replies = new Map<NodeId, Reply>();
  private readonly others: readonly InitialMember[];
  private listeningSince = 0;
  /** Number of unanswered probes in this round. */
  private open = 0;
  private isFounding = false;
  private isStopped = true;
  /** A listed member has started since this round began, so the next round follows at once. */
  private isOutdated = false;
  private cancelTimer: (() => void) | undefined;
  /** Identifies the current obstacle, with the time since which it exists, and whether it was reported. */
  private waiting = { key: '', since: 0, isReported: false };
  private obstacle: Obstacle = { type: 'listening' };

  constructor(
    private readonly id: NodeId,
    private readonly list: readonly InitialMember[],
    private readonly ports: FounderPorts,
  ) {
    this.others = list.filter((member) => member.id !== id);
  }

  /** Call this when the node listens. */
  start(): void {
    this.isStopped = false;
    this.listeningSince = this.ports.now();
    if (this.list.length > 0) this.ask();
  }

  stop(): void {
    this.isStopped = true;
    this.cancelTimer?.();
  }

  /** For how long other nodes have been able to contact this one, in milliseconds. */
  get listeningMs(): number {
    return this.isStopped ? 0 : this.ports.now() - this.listeningSince;
  }

  /** A description of the current obstacle; null if this node has a log, or no list. */
  get awaited(): string | null {
    if (this.list.length === 0 || !this.ports.isEmpty()) return null;
    return inWords(this.obstacle, this.id, this.list);
  }

  /**
   * The identity that other nodes get. While this node's log is empty, it contains what they need to found a cluster.
   */
  get identity(): LocalIdentity {
    const identity = this.ports.identity();
    return this.ports.isEmpty() ? { ...identity, founding: this.claim } : identity;
  }

  /** Another node has identified itself. `to` is the node that it expects here; null for a probe. */
  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    if (to === null && this.hasStarted(from)) this.askAgain();
  }

  /** Whether this is a listed member that has not answered since its last start. */
  private hasStarted({ nodeId, run }: LocalIdentity): boolean {
    const reply = this.replies.get(nodeId);
    const isKnown = reply !== undefined && 'identity' in reply && reply.identity.run === run;
    return !isKnown && this.others.some(({ id }) => id === nodeId);
  }

  private get claim(): FoundingClaim {
    return { initialMembers: this.list, ...this.ports.claim() };
  }

  /** A listed member has started, so probe it without waiting for the next round. */
  private askAgain(): void {
    if (this.open > 0 || this.isFounding) this.isOutdated = true;
    else this.ask();
  }

  private ask(): void {
    this.cancelTimer?.();
    if (this.isStopped || !this.ports.isEmpty()) return;
    this.isOutdated = false;
    this.open = this.others.length;
    for (const { id, address } of this.others) {
      this.ports.probe(address, (reply) => {
        this.replies.set(id, reply);
        this.open--;
        if (this.open === 0) this.decide();
      });
    }
    if (this.others.length === 0) this.decide();
  }

  private decide(): void {
    const { ports, listeningMs } = this;
    if (this.isStopped || !ports.isEmpty()) return;
    const self = { ...ports.identity(), founding: this.claim };
    const replies = this.repliesInOrder();
    const waitLeftMs = ports.waitMs - listeningMs;
    const decision = decideFounding({ self, hasListened: waitLeftMs <= 0, replies });
    if (decision.type === 'found') {
      this.isFounding = true;
      ports.found(decision, () => {
        this.isFounding = false;
        this.askLater(roundMs);
      });
      return;
    }
    this.report(decision.obstacle);
    if (this.mayLeaveCluster) {
      ports.leave();
      this.ask();
      return;
    }
    this.askLater(decision.obstacle.type === 'listening' ? waitLeftMs : roundMs);
  }

  /**
   * Whether this node can leave the cluster that it has voted in, because its founder has lost its volume since.
   * Messages of that founder may still arrive, and if the cluster has members that are not in the list, they will
   * contact this node. So it waits for `quietMs` without a message from a leader.
   */
  private get mayLeaveCluster(): boolean {
    const { obstacle, ports } = this;
    if (obstacle.type !== 'bound' || obstacle.id !== this.id) return false;
    const quietFor = Math.min(
      ports.now() - this.waiting.since,
      ports.leaderContactMs() ?? Infinity,
    );
    return quietFor >= quietMs;
  }

  /** The replies in the order of the list, so that the same replies always lead to the same report. */
  private repliesInOrder(): Map<NodeId, Reply> {
    const replies = new Map<NodeId, Reply>();
    for (const { id } of this.others) {
      const reply = this.replies.get(id);
      if (reply !== undefined) replies.set(id, reply);
    }
    return replies;
  }

  private askLater(delayMs: number): void {
    if (this.isStopped) return;
    this.cancelTimer = this.ports.setTimer(this.isOutdated ? 0 : delayMs, () => this.ask());
  }

  private report(obstacle: Obstacle): void {
    this.obstacle = obstacle;
    const delayMs = isUsual(obstacle) ? this.ports.waitMs + reportAfterMs : reportAfterMs;
    const now = this.ports.now();
    const key = keyOf(obstacle);
    if (key !== this.waiting.key) this.waiting = { key, since: now, isReported: false };
    if (this.waiting.isReported || now - this.waiting.since < delayMs) return;
    this.waiting.isReported = true;
    this.ports.waits(obstacle.type, inWords(obstacle, this.id, this.list));
  }
}

/** Whether every founding has this obstacle for a while. */
function isUsual({ type }: Obstacle): boolean {
  return type === 'listening' || type === 'first-founds';
}

/**
 * A key that changes when there is a new obstacle to report. It ignores connection errors, which can differ each time.
 */
function keyOf(obstacle: Obstacle): string {
  if (obstacle.type !== 'unanswered') return JSON.stringify(obstacle);
  return `unanswered ${obstacle.silent.map(({ id }) => id).join()}`;
}
