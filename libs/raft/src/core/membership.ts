import {
  type ChangeRequest,
  type Configuration,
  encodeConfiguration,
  findMember,
  type Member,
  type MembershipChange,
  type PlacedConfiguration,
  voters,
  withFeatures,
} from './configuration.js';
import type { NodeId } from './entry.js';
import type { Refusal } from './message.js';
import type { Progress } from './progress.js';
import { unconfirmedVoters } from './quorum-check.js';
import type { RaftState } from './raft-state.js';
import { restartProgress, trackPeers } from './progress-tracker.js';

/**
 * Returns the configuration after the changes, or the reason for a rejection. Returns the same object if nothing changes.
 * If at most one voter changes, old and new majorities overlap (thesis §4.1). Otherwise the result is a joint
 * configuration (§4.3).
 */
export function changed(
  configuration: PlacedConfiguration,
  { changes, expectedIndex, features }: ChangeRequest,
): Configuration | Refusal {
  if (expectedIndex !== null && expectedIndex !== configuration.index) {
    return 'configuration-changed';
  }
  let { members } = configuration;
  for (const change of changes) {
    const next = withChange(members, change);
    if (next === 'unknown-member') return next;
    members = next;
  }
  const upgraded = withFeatures(configuration, features);
  if (members === configuration.members) return upgraded;
  if (voters({ members }).length === 0) return 'last-voter';
  if (changes.some((change) => change.type === 'add' && isAddressTaken(members, change.member))) {
    return 'address-in-use';
  }
  const outgoing =
    differingVoters(configuration.members, members) > 1 ? configuration.members : null;
  const next = { ...upgraded, members, outgoing };
  if (members.length !== configuration.members.length) delete next.formerMembers;
  return next;
}

function withChange(
  members: readonly Member[],
  change: MembershipChange,
): readonly Member[] | 'unknown-member' {
  const id = change.type === 'add' ? change.member.id : change.id;
  const present = members.find((member) => member.id === id);
  const next = nextMember(present, change);
  if (next === 'unknown-member') return next;
  if (next === null) return members.filter((member) => member !== present);
  if (present === undefined) return [...members, next];
  if (isSame(next, present)) return members;
  return members.map((member) => (member === present ? next : member));
}

/** The member after the change; null when it is removed. */
function nextMember(
  present: Member | undefined,
  change: MembershipChange,
): Member | null | 'unknown-member' {
  if (change.type === 'add') {
    const { member } = change;
    // A new server has no data and an emptied one has lost it: both must catch up before they vote.
    if (present?.incarnation !== member.incarnation) return { ...member, role: 'learner' };
    const promote = present.role === 'learner' && member.promote;
    return { ...present, ...member, role: present.role, promote };
  }
  if (present === undefined) return 'unknown-member';
  switch (change.type) {
    case 'promote':
      return { ...present, role: 'voter', promote: false };
    case 'demote':
      return { ...present, role: 'learner', promote: false };
    case 'remove':
      return null;
  }
}

function isSame(a: Member, b: Member): boolean {
  return JSON.stringify(sorted(a)) === JSON.stringify(sorted(b));
}

function sorted(member: Member): unknown[] {
  const { id, address, incarnation, role, promote, attributes } = member;
  return [id, address, incarnation, role, promote, Object.entries(attributes).sort()];
}

/** Two members at one address would receive each other's messages. */
function isAddressTaken(
  members: readonly Member[],
  { id, address }: Pick<Member, 'id' | 'address'>,
): boolean {
  return members.some((member) => member.id !== id && member.address === address);
}

/** How many voters are added and removed. A voter with another incarnation is another voter. */
function differingVoters(before: readonly Member[], after: readonly Member[]): number {
  const names = (members: readonly Member[]) =>
    new Set(voters({ members }).map(({ id, incarnation }) => `${id}#${incarnation}`));
  const [old, young] = [names(before), names(after)];
  const inBoth = [...old].filter((name) => young.has(name)).length;
  return old.size + young.size - 2 * inBoth;
}

/**
 * Appends the changed configuration (thesis §4.1, §4.3). Returns its index and term, the reason for a rejection, or the
 * voters whose confirmation is missing.
 */
export function changeMembership(
  raft: RaftState,
  request: ChangeRequest,
): { index: number; term: number } | Refusal | { unconfirmed: readonly NodeId[] } {
  const { leadership } = raft;
  if (leadership === null) return 'not-leader';
  const isDouble = (change: MembershipChange) =>
    change.type === 'add' && raft.isOtherSelf(change.member);
  if (request.changes.some(isDouble)) return 'id-in-use';
  const next = changed(raft.configuration, request);
  if (next === raft.configuration) {
    const { index } = raft.configuration;
    // Term 0 says that the entry is committed. The caller's node cannot compare terms if it has the entry from a snapshot.
    if (raft.configurationCommitted) return { index, term: 0 };
    if (raft.log.termAt(index) === raft.term) return { index, term: raft.term };
  }
  // Check for a pending change first: an uncommitted configuration may still be undone.
  const refusal = unreadyForChange(raft);
  if (refusal !== null) return refusal;
  if (typeof next === 'string') return next;
  if (differingVoters(raft.configuration.members, next.members) > 0) {
    const unconfirmed = unconfirmedVoters(raft, leadership, next);
    if (unconfirmed.length > 0) return { unconfirmed };
    leadership.checks.clear();
  }
  appendConfiguration(raft, next);
  return { index: raft.configuration.index, term: raft.term };
}

/**
 * Ends joint consensus after the joint configuration is committed (thesis §4.3). The current leader does this, also if
 * an earlier one started the change.
 */
export function leaveJoint(raft: RaftState): void {
  const { configuration } = raft;
  if (configuration.outgoing === null || unreadyToAppend(raft) !== null) return;
  appendConfiguration(raft, { ...configuration, outgoing: null });
}

function appendConfiguration(raft: RaftState, next: Configuration): void {
  const before = raft.configuration;
  raft.appendNew('configuration', encodeConfiguration(next));
  for (const { id, incarnation } of raft.configuration.members) {
    const known = findMember(before, id);
    if (known !== undefined && known.incarnation !== incarnation) restartProgress(raft, id);
  }
  trackPeers(raft);
  // New voters have not responded yet.
  if (raft.leadership !== null) raft.leadership.assumedContactAt = raft.now;
}

function unreadyForChange(raft: RaftState): Refusal | null {
  if (raft.configuration.outgoing !== null) return 'change-in-progress';
  return unreadyToAppend(raft);
}

/**
 * Only one configuration can be uncommitted at a time, and none is appended before an entry of this leader's term is
 * committed. Otherwise the majorities of successive leaders need not overlap (Ongaro, raft-dev 2015).
 */
function unreadyToAppend(raft: RaftState): Refusal | null {
  const { leadership } = raft;
  if (leadership === null) return 'not-leader';
  if (leadership.transfer !== null) return 'transfer-in-progress';
  if (raft.commitIndex < leadership.termStart) return 'leader-not-ready';
  if (!raft.configurationCommitted) return 'change-in-progress';
  return null;
}

/** Promotes the first learner that has caught up and is marked for promotion (thesis §4.2.1). */
export function promoteCaughtUp(raft: RaftState): void {
  if (unreadyForChange(raft) !== null) return;
  const ready = raft.configuration.members.find(({ id, role, promote }) => {
    const progress = raft.leadership?.progress.get(id);
    if (role !== 'learner' || !promote || progress === undefined) return false;
    if (progress.state !== 'replicate') return false;
    return progress.match >= progress.catchUpTarget || keepsUp(raft, progress);
  });
  if (ready === undefined) return;
  const changes = [{ type: 'promote', id: ready.id }] as const;
  changeMembership(raft, { changes, expectedIndex: null });
}

/**
 * Under load, a learner that is further away than the quorum never has the latest commit. A lag of less than an election
 * timeout is small enough, unless the learner has stopped storing entries, or lacks this configuration or term.
 */
function keepsUp(raft: RaftState, { match, caughtUpAt, cannotStore }: Progress): boolean {
  const needed = Math.max(raft.configuration.index, raft.leadership?.termStart ?? Infinity);
  return match >= needed && !cannotStore && raft.now - caughtUpAt < raft.timing.electionMs[0];
}

/** Whether the removal of this leader from the voters is committed: it then steps down (thesis §4.2.2, §4.3). */
export function isRemovedLeader(raft: RaftState): boolean {
  return raft.configurationCommitted && !raft.votesIn(raft.configuration);
}
