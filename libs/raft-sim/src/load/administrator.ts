import type { Member, MembershipChanges, NodeId } from '@quorate/raft';
import { findMember, isQuorum } from '@quorate/raft/internals';
import type { Random, Span } from '../time/random.js';
import type { Cluster } from '../world/cluster.js';
import type { Process } from '../world/world.js';
import type { SimNode } from '../world/sim-node.js';
import type { Caller } from './caller.js';
import { patienceMs } from './client.js';

/**
 * Delay between two checks. It is long enough for an emptied node to run for a while before it is added
 * again.
 */
const checkEveryMs: Span = [50, 1500];
const timeoutMs = 2000;
const togetherChance = 0.5;
const expectingChance = 0.3;

interface WantedChange {
  readonly type: keyof MembershipChanges;
  readonly node: SimNode;
}

/**
 * Bootstraps the cluster, unless its nodes do that themselves. Then restores the membership again and again:
 * every node should be a voter, except those that faults have removed or demoted. Emptied nodes are added
 * again.
 */
export class Administrator {
  /** Set while the operator makes the changes. */
  isPaused = false;
  private readonly away = new Set<NodeId>();
  private readonly learning = new Set<NodeId>();
  /**
   * Members that have received a request for a change since the last success. An emptied member cannot reach
   * the leader.
   */
  private readonly asked = new Set<NodeId>();
  private busy = false;
  private quietSince = 0;

  constructor(
    private readonly cluster: Cluster,
    private readonly caller: Caller,
    private readonly random: Random,
  ) {}

  start(): void {
    this.cluster.world.timeline.after(this.random.early(checkEveryMs), () => {
      if (!this.busy && !this.isPaused) this.check();
      this.start();
    });
  }

  /** Removes or demotes a node until the returned function is called. */
  takeAway(id: NodeId, what: 'membership' | 'vote'): () => void {
    const absent = what === 'membership' ? this.away : this.learning;
    absent.add(id);
    return () => absent.delete(id);
  }

  /**
   * Whether every node is a voter with intact data, and no change is open. An open change may be in no log yet, and later
   * make the cluster depend on the node whose data a trial takes away.
   */
  get isMembershipRestored(): boolean {
    if (this.busy || this.isPaused || this.cluster.committed.outgoing !== null) return false;
    return this.cluster.nodes.every(({ id }) => {
      const member = findMember(this.cluster.committed, id);
      return member?.role === 'voter' && this.cluster.isIntact(member);
    });
  }

  /**
   * Whether the cluster could elect a leader without the data of this node: every configuration that may be
   * used needs a majority with intact data.
   */
  canLose(victim: SimNode): boolean {
    const { timeline } = this.cluster.world;
    if (this.busy || timeline.now - this.quietSince < timeoutMs) return false;
    const isLeft = (member: Member) => member.id !== victim.id && this.cluster.isIntact(member);
    return this.cluster.configurations().every((configuration) => isQuorum(configuration, isLeft));
  }

  private check(): void {
    const { committed } = this.cluster;
    if (committed.members.length === 0) {
      if (this.cluster.initialMembers.length === 0) this.bootstrap();
      return;
    }
    const changes = this.wantedChanges();
    if (changes.length === 0) return;
    const expectation = this.random.chance(expectingChance) && { expectedIndex: committed.index };
    const options = { timeoutMs, ...expectation };
    const process = this.memberToAsk();
    if (process === null) return;
    const ended = this.beBusy();
    const wanted = together(changes);
    const change = () => process.raft.membership.change(wanted, options);
    this.caller.order(process, `change ${JSON.stringify(wanted)}`, options, change, (succeeded) => {
      if (succeeded) this.asked.clear();
      ended();
    });
  }

  /** Each attempt uses another member, until all were asked. */
  private memberToAsk(): Process | null {
    const { cluster, asked, random } = this;
    const members = cluster.running().filter(({ id }) => findMember(cluster.committed, id));
    if (members.length === 0) return null;
    if (members.every(({ id }) => asked.has(id))) asked.clear();
    const process = random.pick(members.filter(({ id }) => !asked.has(id)));
    asked.add(process.id);
    return process;
  }

  /** Bootstraps the first node. Repeated if the node crashed before its first entry was durable. */
  private bootstrap(): void {
    const founder = this.cluster.nodes[0]?.process;
    if (!founder || founder.core.lastIndex > 0) return;
    const options = { timeoutMs };
    // No cluster exists yet, so listening for one would only shorten the run.
    const found = () => founder.raft.bootstrap({ ...options, listenMs: 0 });
    this.caller.order(founder, 'bootstrap', options, found, this.beBusy());
  }

  /**
   * One of the wanted changes, or all of them at once. If a member has lost its data, only changes that add
   * it again: no other change can succeed before.
   */
  private wantedChanges(): readonly WantedChange[] {
    const { nodes, committed } = this.cluster;
    const changes = this.random.shuffled(nodes).flatMap((node) => this.wantedFor(node) ?? []);
    const lost = committed.members.find((member) => !this.cluster.isIntact(member));
    const possible =
      lost === undefined
        ? changes
        : changes.filter((change) => change.type === 'add' && change.node.id === lost.id);
    return this.random.chance(togetherChance) ? possible : possible.slice(0, 1);
  }

  private wantedFor(node: SimNode): WantedChange | undefined {
    const { id, volume } = node;
    if (volume === null) return undefined;
    const { incarnation } = volume;
    const member = findMember(this.cluster.committed, id);
    if (member?.incarnation !== incarnation) {
      if (member === undefined ? this.away.has(id) : this.isReadmitted) return undefined;
      return { type: 'add', node };
    }
    if (this.away.has(id)) return { type: 'remove', node };
    if (this.learning.has(id)) {
      return member.role === 'voter' ? { type: 'demote', node } : undefined;
    }
    return member.role === 'learner' && !member.promote ? { type: 'promote', node } : undefined;
  }

  /**
   * Whether the members add an emptied node again by themselves. Not if incarnations are not checked: then
   * the emptied node may already take part under its old identity.
   */
  private get isReadmitted(): boolean {
    const { initialMembers, world } = this.cluster;
    return initialMembers.length > 0 && world.checksIncarnation;
  }

  /** No other check starts until the returned function is called, or the timeout of the call is over. */
  private beBusy(): () => void {
    this.busy = true;
    return this.caller.waitAtMost(timeoutMs + patienceMs, () => {
      this.busy = false;
      this.quietSince = this.cluster.world.timeline.now;
    });
  }
}

function together(changes: readonly WantedChange[]): MembershipChanges {
  const nodes = (wanted: WantedChange['type']) =>
    changes.flatMap(({ type, node }) => (type === wanted ? node : []));
  const ids = (wanted: WantedChange['type']) => nodes(wanted).map(({ id }) => id);
  return {
    add: nodes('add').map(({ id, address }) => ({ id, address })),
    promote: ids('promote'),
    demote: ids('demote'),
    remove: ids('remove'),
  };
}
