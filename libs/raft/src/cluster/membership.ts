import { checkOptions, type OptionNames } from '../check-options.js';
import type { ChangeRequest, MembershipChange } from '../core/configuration.js';
import type { LogIndex, NodeId, Term } from '../core/entry.js';
import { RaftError, refusal } from '../errors.js';
import { type HelloRefusal, howToMove } from '../transport/handshake.js';
import type { LocalIdentity } from '../transport/hello-parts.js';
import type { Transport } from '../transport/transport.js';
import type { CallTerms, Placed } from '../driver/calls/call.js';
import type { Caller } from '../driver/calls/caller.js';
import type { ClusterIdentity } from './cluster-identity.js';
import { sleep } from '../driver/clock.js';
import type { CallOptions, Clock } from '../driver/options.js';
import { checkAddress, checkId, checkUnique } from '../driver/settings.js';
import { callOptions } from '../driver/validate-options.js';

/**
 * How long a change waits for a removed member to learn of its return, and the time between two
 * probes.
 */
const adoption = { limitMs: 2000, probeMs: 10 };

/** A member to add. The node itself reports its incarnation and attributes. */
export interface NewMember {
  readonly id: NodeId;
  /** `host:port` of its port for peers. */
  readonly address: string;
  /** Whether it stays a learner, instead of becoming a voter when it has caught up. Default false. */
  readonly learner?: boolean;
}

/** The log entry of the committed configuration after a change. */
export interface MembershipChanged {
  readonly index: LogIndex;
  /** 0 if nothing had to change, and this node has the entry only from a snapshot. */
  readonly term: Term;
}

/** Changes that are made together: all or none. */
export interface MembershipChanges {
  readonly add?: readonly NewMember[];
  /** Learners that become voters. */
  readonly promote?: readonly NodeId[];
  /** Voters that become learners. */
  readonly demote?: readonly NodeId[];
  readonly remove?: readonly NodeId[];
}

/** The precondition and the timeout of a membership change. */
export interface ChangeOptions extends CallOptions {
  /**
   * Make the change only if the cluster's configuration still has this index (`status.configuration.index`), so that it
   * does not collide with another change. Default: make it with any configuration.
   */
  readonly expectedIndex?: LogIndex;
}

const memberFields: OptionNames<NewMember> = { id: true, address: true, learner: true };
const changeKinds: OptionNames<MembershipChanges> = {
  add: true,
  promote: true,
  demote: true,
  remove: true,
};
const changeOptions: OptionNames<ChangeOptions> = { expectedIndex: true, ...callOptions };

export interface MembershipPeers extends Pick<Transport, 'probe'> {
  /** Resolves with the rejection if the server runs on a copy of a member's volume, otherwise with null. */
  refusalOf(server: LocalIdentity): Promise<HelloRefusal | null>;
  /** Why the server's program cannot be a member; null if it can. */
  whyTooOld(server: LocalIdentity): string | null;
  /** Why the server's state machine does not fit those of the members; null if it may fit. */
  whyOtherKind(server: LocalIdentity): string | null;
  /** The index of the configuration that `whyTooOld` compares with. */
  committedIndex(): LogIndex;
  /** Whether the server lacks a feature of this node's program, which the leader could enable at any time. */
  isOlder(server: LocalIdentity): boolean;
}

/**
 * Changes the members of the cluster. Each change resolves when its configuration is committed. It waits while another
 * change is in progress. A change of voters also waits until a majority of the new voters has confirmed that it can store
 * entries. Otherwise it fails at its timeout with `peer-unreachable`, and is never applied.
 */
export class Membership {
  constructor(
    private readonly caller: Pick<Caller<never>, 'begin' | 'prepare' | 'order'>,
    private readonly identity: ClusterIdentity,
    private readonly peers: MembershipPeers,
    private readonly clock: Clock,
  ) {}

  /**
   * Makes several changes together. If at most one voter is added or removed, this takes one step (thesis §4.1).
   * Otherwise the cluster uses joint consensus (thesis §4.3): until the new configuration is committed, each decision
   * needs a majority of the old voters and one of the new voters. Once the joint configuration is committed, the change
   * completes even if the leader fails.
   *
   * Additions are applied first, then promotions, demotions and removals. The servers to add are probed before. A
   * server that is added and promoted in one change may vote before it has caught up. If the new majority needs it,
   * the change waits until it has.
   * @throws RaftError `configuration-changed` (see `expectedIndex`), `unknown-member`, `last-voter`, `address-in-use`,
   * `peer-unreachable`, `invalid-argument`: nothing was changed; `deadline` and the errors of
   * `add`: their `outcome` says whether the change may have happened
   */
  async change(
    changes: MembershipChanges,
    options: ChangeOptions = {},
  ): Promise<MembershipChanged> {
    checkOptions('a membership change', options, changeOptions);
    checkChanges(changes);
    const terms = this.caller.begin(options);
    const placed = await this.commit(changes, options, terms);
    if (placed === null) throw new Error('the core returned no log entry for a membership change');
    const { add = [] } = changes;
    await Promise.all(add.map((member) => this.untilJoined(member, terms)));
    return { index: placed.index, term: placed.term };
  }

  /**
   * Adds a learner, which becomes a voter automatically when it has caught up. If the member exists, changes its
   * address. The node at the address is probed first. A member that returns with an emptied volume starts again as a
   * learner. If nothing has to change, the call resolves with the current configuration. It
   * resolves only when the node has joined this cluster. The node then accepts calls, unless it was
   * removed before and needs over two seconds to catch up.
   * @throws RaftError `peer-unreachable`, `peer-mismatch`, `cluster-mismatch`, `address-in-use`,
   * `older-member`; `not-bootstrapped` if this node belongs to no cluster, but the peer could be
   * added to one. With the outcome `unknown`, the cluster may list a node that has not joined it.
   */
  add(member: NewMember, options: ChangeOptions = {}): Promise<MembershipChanged> {
    return this.change({ add: [member] }, options);
  }

  /** Makes a learner a voter, even if it has not caught up. */
  promote(id: NodeId, options: ChangeOptions = {}): Promise<MembershipChanged> {
    return this.change({ promote: [id] }, options);
  }

  /** Makes a voter a learner. */
  demote(id: NodeId, options: ChangeOptions = {}): Promise<MembershipChanged> {
    return this.change({ demote: [id] }, options);
  }

  /** Removes a member. A leader that removes itself remains the leader until that is committed. */
  remove(id: NodeId, options: ChangeOptions = {}): Promise<MembershipChanged> {
    return this.change({ remove: [id] }, options);
  }

  /**
   * Resolves with the identity of the node that responds at an address, `host:port`. Changes nothing.
   * @throws RaftError `peer-unreachable`, `peer-mismatch`, `invalid-argument`
   */
  async probe(address: string, options: CallOptions = {}): Promise<LocalIdentity> {
    checkOptions('membership.probe', options, callOptions);
    return this.ask(address, this.caller.begin(options));
  }

  /**
   * The leader may enable a feature while a change waits. So an older server is added only to the configuration that it was
   * checked against, and is checked again if that configuration has been replaced. The check uses the committed configuration.
   */
  private async commit(
    changes: MembershipChanges,
    { expectedIndex }: ChangeOptions,
    terms: CallTerms,
  ): Promise<Placed | null> {
    const { add = [], promote = [], demote = [], remove = [] } = changes;
    const byId = (type: 'promote' | 'demote' | 'remove') => (id: NodeId) => ({ type, id }) as const;
    const { forward } = terms;
    const order = (change: ChangeRequest) =>
      this.caller.order({ type: 'change-membership', change, forward }, terms);
    if (
      add.length > 0 &&
      expectedIndex !== undefined &&
      expectedIndex > this.peers.committedIndex()
    ) {
      // An empty change resolves when this node has committed the expected configuration.
      await order({ changes: [], expectedIndex });
    }
    for (;;) {
      const checkedIndex = this.peers.committedIndex();
      const servers = await Promise.all(add.map((member) => this.introduce(member, terms)));
      const addsOlder = servers.some(({ isOlder }) => isOlder);
      const change = {
        changes: [
          ...servers.map(({ addition }) => addition),
          ...promote.map(byId('promote')),
          ...demote.map(byId('demote')),
          ...remove.map(byId('remove')),
        ],
        expectedIndex: expectedIndex ?? (addsOlder ? checkedIndex : null),
      };
      try {
        return await order(change);
      } catch (error) {
        const isOutdated = error instanceof RaftError && error.code === 'configuration-changed';
        if (!isOutdated || change.expectedIndex === expectedIndex) throw error;
      }
      await this.caller.prepare(sleep(this.clock, adoption.probeMs), terms);
    }
  }

  /** Probes a server that is to be added, and checks that it can be a member. */
  private async introduce(
    member: NewMember,
    terms: CallTerms,
  ): Promise<{ addition: MembershipChange; isOlder: boolean }> {
    const { id, address, learner = false } = member;
    const peer = await this.ask(address, terms);
    this.checkPeer(member, peer);
    const otherKind = this.peers.whyOtherKind(peer);
    if (otherKind !== null) throw refusal('peer-mismatch', `${otherKind}.`);
    const tooOld = this.peers.whyTooOld(peer);
    if (tooOld !== null) throw refusal('older-member', `${tooOld}.`);
    const copy = await this.caller.prepare(this.peers.refusalOf(peer), terms);
    if (copy !== null) throw refusal('peer-mismatch', `${copy.message}.`);
    const { incarnation, attributes } = peer;
    const added = { id, address, incarnation, attributes, promote: !learner };
    return { addition: { type: 'add', member: added }, isOlder: this.peers.isOlder(peer) };
  }

  /**
   * Waits until a new member belongs to this cluster. From then on, its calls wait for the log
   * instead of failing. The first probe has reserved nothing, so another cluster may have taken the
   * node since.
   */
  private async untilJoined(member: NewMember, terms: CallTerms): Promise<void> {
    const { clock, identity } = this;
    const returnsBy = clock.now() + adoption.limitMs;
    let peer: LocalIdentity | undefined;
    try {
      for (;;) {
        peer = await this.ask(member.address, terms);
        if (peer.clusterId !== null && (peer.isRemoved !== true || clock.now() >= returnsBy)) break;
        await this.caller.prepare(sleep(clock, adoption.probeMs), terms);
      }
    } catch (cause) {
      if (!peer?.clusterId) throw notJoined(member, cause);
    }
    if (peer.clusterId !== identity.clusterId) throw joinedElsewhere(member, peer);
  }

  private ask(address: string, terms: CallTerms): Promise<LocalIdentity> {
    return this.caller.prepare(this.peers.probe(address), terms);
  }

  private checkPeer({ id, address }: NewMember, peer: LocalIdentity): void {
    const { id: self, incarnation, clusterId } = this.identity;
    if (peer.nodeId !== id) {
      throw refusal('peer-mismatch', `${peer.nodeId} responds at ${address}, not ${id}.`);
    }
    if (peer.incarnation === incarnation && clusterId === null) {
      const message = `${id} is this node itself, and it belongs to no cluster. To add it to a cluster, send the request to a member of that cluster. To create a new cluster with ${id}, bootstrap it.`;
      throw refusal('peer-mismatch', message);
    }
    if (peer.clusterId === null && peer.founding?.restored !== undefined) {
      const message = `${id} at ${address} was restored from a backup, and bootstraps a cluster of its own. To add it here, stop it, empty its volume and start it.`;
      throw refusal('cluster-mismatch', message);
    }
    if (peer.clusterId !== null && peer.clusterId !== clusterId) {
      const remedy =
        clusterId === null
          ? `and ${self} to none. To add ${self} to that cluster, send the request to ${id} and name ${self}.`
          : `not to ${clusterId}. If you want to keep that cluster, add this cluster's nodes there instead, with empty volumes. Otherwise, if it has other members, first remove ${id} there. ${howToMove(id, clusterId)}.`;
      const message = `${id} at ${address} belongs to the cluster ${peer.clusterId}, ${remedy}`;
      throw refusal('cluster-mismatch', message);
    }
  }
}

function notJoined({ id, address }: NewMember, cause: unknown): RaftError {
  const code = cause instanceof RaftError ? cause.code : 'peer-unreachable';
  const message = `The cluster now lists ${id}, but ${id} has not confirmed that it has joined. Make sure that it runs, and that the leader can reach ${address}. Then add it again, or remove it.`;
  return new RaftError(code, message, { outcome: 'unknown', retryable: true, cause });
}

function joinedElsewhere({ id, address }: NewMember, { clusterId }: LocalIdentity): RaftError {
  const message =
    `This cluster now lists ${id}, but ${id} at ${address} has joined the cluster ${clusterId} meanwhile, so there are two clusters. ` +
    'To get one, decide whose data to keep. Stop the nodes of the other cluster, keep copies of their volumes, and empty the volumes. ' +
    'Start these nodes without RAFT_BOOTSTRAP and without a list of initial members, and add each at a node of the cluster that you keep.';
  return new RaftError('cluster-mismatch', message, { outcome: 'unknown', retryable: false });
}

/** @throws RaftError `invalid-argument` */
function checkChanges(changes: MembershipChanges): void {
  checkOptions('the first argument of membership.change', changes, changeKinds);
  const { add = [], promote = [], demote = [], remove = [] } = changes;
  for (const member of add) {
    checkOptions('a new member', member, memberFields);
    checkId('id', member.id);
    checkAddress('address', member.address);
  }
  for (const id of [...promote, ...demote, ...remove]) checkId('id', id);
  checkUnique('add and remove', [...add.map(({ id }) => id), ...remove]);
  checkUnique('promote, demote and remove', [...promote, ...demote, ...remove]);
}
