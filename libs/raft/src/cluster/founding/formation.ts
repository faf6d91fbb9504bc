import type { Member } from '../../core/configuration.js';
import type { NodeId } from '../../core/entry.js';
import type { RaftCore } from '../../core/raft-core.js';
import { RaftError, refusal } from '../../errors.js';
import type { LocalIdentity, HelloTarget, InitialMember } from '../../transport/hello-parts.js';
import type { Transport } from '../../transport/transport.js';
import type { Caller } from '../../node/calls/caller.js';
import type { ClusterIdentity } from '../cluster-identity.js';
import type { Membership } from '../membership.js';
import type { Notes } from '../notes.js';
import type { Peers } from '../peers.js';
import type { RunnerEvent } from '../../node/event.js';
import { messageOf } from '../../any-error.js';
import type { BootstrapOptions, Clock } from '../../node/options.js';
import { RepeatFilter } from '../../node/watching/repeat-filter.js';
import { FoundingClaims, type FoundingClaimsParts } from './claims.js';
import { Founder, type Founding } from './founder.js';
import { howToForget } from './obstacle.js';
import { Readmission } from './readmission.js';
import type { Reply } from './rule.js';

export interface FormationParts {
  readonly id: NodeId;
  readonly initialMembers: readonly InitialMember[];
  readonly clock: Clock;
  readonly core: Pick<RaftCore, 'configuration' | 'isBlank' | 'lastIndex' | 'leader' | 'status'>;
  readonly identity: ClusterIdentity;
  readonly transport: Pick<Transport, 'probe'>;
  readonly peers: Pick<Peers, 'isConnected'>;
  readonly caller: Pick<Caller<never>, 'begin' | 'prepare' | 'order'>;
  readonly membership: Pick<Membership, 'add'>;
  readonly driver: FoundingClaimsParts['driver'];
  readonly notes: Notes;
  /** See `RaftNodeOptions.foundingWaitMs`. */
  readonly waitMs: number;
  readonly event: (event: RunnerEvent) => void;
}

/**
 * Brings this node into a cluster: the node founds one, or is added again after it has lost its volume. Also adds other
 * members again that have lost theirs.
 */
export class Formation {
  readonly claims: FoundingClaims;
  private readonly founder: Founder;
  private readonly readmission: Readmission;
  /** Failed attempts are repeated every second, but the same reason is reported only once a minute. */
  private readonly reasons: RepeatFilter;
  private isStopped = false;

  constructor(private readonly parts: FormationParts) {
    const { id, clock, core, identity, peers, event, waitMs } = parts;
    this.reasons = new RepeatFilter(() => clock.now());
    this.claims = new FoundingClaims({
      ...parts,
      reasons: this.reasons,
      probe: (address, done) => this.probe(address, done),
    });
    this.founder = new Founder(id, foundingList(parts), {
      waitMs,
      now: () => clock.now(),
      setTimer: (delayMs, fire) => clock.setTimer(delayMs, fire),
      identity: () => identity.local(),
      isEmpty: () => core.isBlank,
      claim: () => {
        const { restored } = core.configuration;
        return {
          contactedBy: this.claims.otherCluster,
          ...(restored && { restored: { backup: restored.backup, index: core.lastIndex } }),
        };
      },
      probe: (address, done) => this.probe(address, done),
      leaderContactMs: () => core.status(clock.now()).leaderContactMs,
      leave: () => identity.leave(),
      found: (founding, done) => void this.found(founding).finally(done),
      waits: (why, message) => event({ type: 'founding-waits', why, message }),
    });
    this.readmission = new Readmission(id, {
      clusterId: () => identity.clusterId,
      configuration: () => core.configuration,
      leader: () => core.leader,
      isConnected: (peer) => peers.isConnected(peer),
      probe: (address, done) => this.probe(address, done),
      replace: (member, by, { index }, done) =>
        void this.replace(member, by, index).then(
          () => done(null),
          (error: unknown) => done(messageOf(error)),
        ),
      takesBack: (peer) => event({ type: 'taking-back', peer }),
      refuses: (peer, reason) => {
        if (this.reasons.isNew(reason)) event({ type: 'not-taken-back', peer, reason });
      },
    });
  }

  /** The identity that this node sends at a handshake. */
  get identity(): LocalIdentity {
    return { ...this.founder.identity, hasLeader: this.parts.core.leader !== null };
  }

  /**
   * Why this node has not joined a cluster yet, although it has a list of initial members. null if it has a log, or no
   * list.
   */
  get awaited(): string | null {
    return this.founder.awaited;
  }

  /** Call this when the node listens. */
  start(): void {
    this.claims.start();
    this.founder.start();
  }

  stop(): void {
    this.isStopped = true;
    this.claims.stop();
    this.founder.stop();
  }

  /** Another node has identified itself. `to` is the node that it expects here; null for a probe. */
  greeted(from: LocalIdentity, to: HelloTarget | null): void {
    this.claims.greeted(from, to);
    this.founder.greeted(from, to);
    this.readmission.greeted(from, to);
  }

  /** See `RaftNode.bootstrap`. */
  async bootstrap({ listenMs = 0, ...options }: BootstrapOptions): Promise<void> {
    const { id, core, identity, caller, initialMembers } = this.parts;
    const terms = caller.begin({ ...options, forward: true });
    if (core.configuration.restored !== undefined) {
      throw refusal(
        'already-bootstrapped',
        `${id} has the data of a backup, and needs no bootstrapping.`,
      );
    }
    if (core.isBlank) {
      if (initialMembers.length > 0) {
        throw refusal('not-bootstrapped', foundedFromList(id, this.awaited));
      }
      await caller.prepare(this.listened(listenMs), terms);
      const { otherCluster } = this.claims;
      if (otherCluster !== null) {
        throw refusal('already-bootstrapped', knownElsewhere(id, otherCluster));
      }
    }
    await caller.prepare(identity.found(), terms, 'unknown').catch((cause: unknown) => {
      throw cause instanceof RaftError ? cause : notStored(id, cause);
    });
    const { incarnation, address, attributes } = identity;
    const member = { id, address, incarnation, attributes, role: 'voter', promote: false } as const;
    await caller.order({ type: 'bootstrap', member, features: identity.features }, terms);
  }

  /** Resolves when this node has listened for this time since its start. */
  private listened(ms: number): Promise<void> {
    const { clock } = this.parts;
    const leftMs = ms - this.founder.listeningMs;
    return new Promise((resolve) => {
      if (leftMs > 0) clock.setTimer(leftMs, resolve);
      else resolve();
    });
  }

  private async found({ clusterId, members, features }: Founding): Promise<void> {
    const { id, identity, caller, event } = this.parts;
    const [others, [member]] = [without(id, members), members.filter((each) => each.id === id)];
    if (member === undefined) return;
    try {
      await identity.found();
      const ids = members.map((each) => each.id);
      if (this.reasons.isNew(clusterId)) event({ type: 'founding', clusterId, members: ids });
      await caller.order({ type: 'bootstrap', member, others, features }, caller.begin({}));
    } catch (error) {
      // After a timeout the first entry is in the log, and the core continues when a majority answers.
      const continues = error instanceof RaftError && error.code === 'deadline';
      const reason = messageOf(error);
      if (continues || this.isStopped || !this.reasons.isNew(reason)) return;
      event({ type: 'founding-failed', error: reason });
    }
  }

  private async replace(member: Member, by: LocalIdentity, expectedIndex: number): Promise<void> {
    const { id, address, role, promote } = member;
    const learner = role === 'learner' && !promote;
    const addition = { id, address: by.address ?? address, learner };
    try {
      await this.parts.membership.add(addition, { expectedIndex });
    } catch (error) {
      // Another member has added the node already, or the node's next probe is compared with the new configuration.
      if (!(error instanceof RaftError && error.code === 'configuration-changed')) throw error;
    }
  }

  private probe(address: string, done: (reply: Reply) => void): void {
    this.parts.transport.probe(address).then(
      (identity) => done({ identity }),
      (error: unknown) => done({ error: messageOf(error) }),
    );
  }
}

/** A restored node without a list founds its cluster alone. */
function foundingList({
  id,
  initialMembers,
  core,
  identity,
}: FormationParts): readonly InitialMember[] {
  const { restored } = core.configuration;
  const hasJoined = identity.clusterId !== null && identity.clusterId !== identity.incarnation;
  if (initialMembers.length > 0 || restored === undefined || hasJoined) return initialMembers;
  return [{ id, address: restored.address }];
}

function without(id: NodeId, members: readonly Member[]): readonly Member[] {
  return members.filter((member) => member.id !== id);
}

function foundedFromList(id: NodeId, awaited: string | null): string {
  return `${id} founds its cluster automatically, with the initial members in its list. ${awaited ?? ''} To found a cluster with only ${id}, start it without the list.`;
}

function knownElsewhere(id: NodeId, clusterId: string): string {
  return `The cluster ${clusterId} has ${id} as a member with another volume, so ${id} does not found a new one. Add ${id} again at one of its members. If you no longer need that cluster, stop all its members. Then ${howToForget(id, clusterId)}.`;
}

function notStored(id: NodeId, cause: unknown): RaftError {
  const message = `${id} cannot store the id of its cluster: ${messageOf(cause)}. No cluster was founded. Repair its disk, and try again.`;
  return new RaftError('storage-fault', message, {
    outcome: 'not-applied',
    retryable: true,
    cause,
  });
}
