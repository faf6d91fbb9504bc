import type { Member } from '../../core/configuration.js';
import type { NodeId } from '../../core/entry.js';
import type { LocalIdentity, FoundingClaim, InitialMember } from '../../transport/hello-parts.js';
import { commonFeatures } from '../../replica/features.js';
import { whyOtherKind } from '../member-kind.js';
import { type MemberCluster, isSameList, type NotAMember, type Obstacle } from './obstacle.js';

/** The response of a listed member to a probe, or why there was none. */
export type Reply = { readonly identity: LocalIdentity } | { readonly error: string };

/** A node whose log is empty. */
export interface EmptyNode extends LocalIdentity {
  readonly founding: FoundingClaim;
}

/** Everything that the decision depends on. */
export interface BootstrapView {
  /** The node that decides. */
  readonly self: EmptyNode;
  /** Whether the members of an existing cluster have had enough time to contact it. */
  readonly hasListened: boolean;
  /** One reply for each other member in its list, all from the same round. */
  readonly replies: ReadonlyMap<NodeId, Reply>;
  /** A cluster that has responded at a listed address in an earlier round; null if none has. */
  readonly metCluster: NotAMember | null;
}

export type BootstrapDecision =
  | {
      readonly type: 'bootstrap';
      readonly clusterId: string;
      readonly members: readonly Member[];
      readonly features?: readonly string[];
    }
  | { readonly type: 'wait'; readonly obstacle: Obstacle };

/**
 * Decides whether a node founds a cluster with the members in its list. Only one of them does (`founderOf`), and only
 * when all have answered, all have empty logs and the same list, and no existing cluster knows any of them. So nodes
 * with emptied volumes do not bootstrap a new cluster while a listed member with data is down.
 */
export function decideBootstrap(view: BootstrapView): BootstrapDecision {
  const { self, replies } = view;
  const list = self.founding.initialMembers;
  const obstacle =
    restoredBesideCluster(view) ??
    runningCluster(view) ??
    formerMember(view) ??
    unfitMember(self, replies) ??
    unanswered(replies);
  if (obstacle !== null) return wait(obstacle);

  const nodes = new Map([[self.nodeId, self], ...emptyNodes(replies)]);
  const listed = list.flatMap(({ id }) => nodes.get(id) ?? []);
  const founder = founderOf(listed);
  if (founder === undefined || !list.some(({ id }) => id === self.nodeId)) {
    return wait({ type: 'not-listed' });
  }
  const [reason] = listed.flatMap((node) => whyOtherKind(node, listed) ?? []);
  if (reason !== undefined) return wait({ type: 'other-kind', reason });
  const backup = founder.founding.restored?.backup;
  const other = listed.find(({ founding }) => (founding.restored?.backup ?? backup) !== backup);
  if (other !== undefined) {
    return wait({ type: 'different-backups', ids: [founder.nodeId, other.nodeId] });
  }
  const hidden = backup === undefined ? withFormerData(listed) : null;
  if (hidden !== null) return wait(hidden);
  const { incarnation: clusterId } = founder;
  const bound = boundToOther(clusterId, [...nodes.values()]);
  if (bound !== null) return wait({ type: 'bound', ...bound });
  if (founder !== self) return wait({ type: 'first-founds', first: founder.nodeId });
  if (!view.hasListened) return wait({ type: 'listening' });
  // When the listed names move to empty machines, the old members keep their connections, and so contact none of them.
  if (view.metCluster !== null) return wait({ ...view.metCluster, isPast: true });
  const members = list.flatMap((each) => memberOf(each, nodes));
  const features = commonFeatures(listed);
  return { type: 'bootstrap', clusterId, members, ...(features.length > 0 && { features }) };
}

/**
 * The first listed node, unless some were restored from a backup. Then it is the one with the highest index, because the
 * others can only follow a leader whose log reaches theirs.
 */
function founderOf(listed: readonly EmptyNode[]): EmptyNode | undefined {
  const indexOf = ({ founding }: EmptyNode) => founding.restored?.index ?? 0;
  return listed.toSorted((one, other) => indexOf(other) - indexOf(one))[0];
}

/** An empty cluster would look like a repair to the operator who has moved a node's data aside. */
function withFormerData(listed: readonly EmptyNode[]): Obstacle | null {
  for (const { nodeId: id, founding } of listed) {
    const { formerData: path } = founding;
    if (path !== undefined) return { type: 'former-data', id, path };
  }
  return null;
}

/** A restored node cannot join a cluster that was bootstrapped without it. */
function restoredBesideCluster({ self, replies }: BootstrapView): Obstacle | null {
  if (self.founding.restored === undefined || self.clusterId !== null) return null;
  const clusterId = membersWithLog(replies)[0]?.clusterId ?? self.founding.contactedBy;
  return clusterId === null ? null : { type: 'restored-beside-cluster', clusterId };
}

function membersWithLog(replies: BootstrapView['replies']): MemberCluster[] {
  return [...replies].flatMap(([id, reply]) => {
    if (!('identity' in reply)) return [];
    const { nodeId, clusterId, founding } = reply.identity;
    return nodeId === id && clusterId !== null && founding === undefined ? [{ id, clusterId }] : [];
  });
}

/** If a listed member has a log, its cluster exists, and no new one may be bootstrapped. */
function runningCluster({ self, replies, hasListened }: BootstrapView): Obstacle | null {
  const members = membersWithLog(replies);
  const [one] = members;
  if (one === undefined) return null;
  const { clusterId } = one;
  if (members.some((member) => member.clusterId !== clusterId)) {
    return { type: 'several-clusters', members };
  }
  if (self.clusterId === clusterId) return { type: 'joining', id: self.nodeId, clusterId };
  if (self.clusterId !== null) return { type: 'bound', id: self.nodeId, clusterId: self.clusterId };
  if (self.founding.contactedBy === clusterId) return { type: 'returning', clusterId };
  if (!hasListened) return { type: 'listening' };
  return { type: 'not-a-member', clusterId, member: one.id };
}

/** Whether a cluster has one of the nodes as a member with an earlier volume. */
function formerMember({ self, replies }: BootstrapView): Obstacle | null {
  for (const { nodeId: id, founding } of [self, ...emptyNodes(replies).values()]) {
    const { contactedBy: clusterId } = founding;
    if (clusterId !== null) return { type: 'known-elsewhere', id, clusterId };
  }
  return null;
}

function unfitMember(self: EmptyNode, replies: BootstrapView['replies']): Obstacle | null {
  const list = self.founding.initialMembers;
  for (const listed of list) {
    const reply = replies.get(listed.id);
    if (reply === undefined || !('identity' in reply)) continue;
    const { id } = listed;
    const { nodeId, founding } = reply.identity;
    if (nodeId !== id) return { type: 'other-node', listed, answering: nodeId };
    const theirs = founding?.initialMembers ?? [];
    if (theirs.length === 0) return { type: 'no-list', id };
    if (!isSameList(list, theirs)) return { type: 'different-list', id, theirs };
  }
  return null;
}

function unanswered(replies: BootstrapView['replies']): Obstacle | null {
  const silent = [...replies].flatMap(([id, reply]) =>
    'error' in reply ? [{ id, error: reply.error }] : [],
  );
  return silent.length === 0 ? null : { type: 'unanswered', silent };
}

function emptyNodes(replies: BootstrapView['replies']): Map<NodeId, EmptyNode> {
  const nodes = new Map<NodeId, EmptyNode>();
  for (const [id, reply] of replies) {
    if ('identity' in reply && isEmpty(reply.identity)) nodes.set(id, reply.identity);
  }
  return nodes;
}

function isEmpty(identity: LocalIdentity): identity is EmptyNode {
  return identity.founding !== undefined;
}

/**
 * Finds a node that has voted in another cluster than the new one. No listed member has an entry of that cluster: its
 * founder has lost its volume, so it cannot continue.
 */
function boundToOther(clusterId: string, nodes: readonly EmptyNode[]): MemberCluster | null {
  for (const { nodeId: id, clusterId: other } of nodes) {
    if (other !== null && other !== clusterId) return { id, clusterId: other };
  }
  return null;
}

/** The member, recorded with its address in the list, because the founder has reached it there. */
function memberOf({ id, address }: InitialMember, nodes: ReadonlyMap<NodeId, EmptyNode>): Member[] {
  const node = nodes.get(id);
  if (node === undefined) return [];
  const { incarnation, attributes } = node;
  return [{ id, address, incarnation, role: 'voter', promote: false, attributes }];
}

function wait(obstacle: Obstacle): BootstrapDecision {
  return { type: 'wait', obstacle };
}
