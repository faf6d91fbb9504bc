import {
  type ChangeRequest,
  encodeConfiguration,
  findMember,
  type Member,
  withFeatures,
} from './configuration.js';
import { campaign } from './election.js';
import type { NewCommand, NodeId } from './entry.js';
import { holdsLease } from './lease.js';
import { answerRead } from './read-index.js';
import { changeMembership } from './membership.js';
import type {
  MembershipRequest,
  MembershipResponse,
  ProposeRequest,
  ProposeResponse,
  ReadRequest,
  ReadResponse,
  Refusal,
} from './message.js';
import type { RaftState } from './raft-state.js';
import type { ReadTicket } from './read-index-queue.js';

/**
 * Bootstraps a cluster: appends its first configuration to the log of this blank node. The only member elects itself immediately.
 * Otherwise the election starts a little later, because this node must connect to the other members first.
 */
export function bootstrap(
  raft: RaftState,
  id: number,
  members: readonly Member[],
  features?: readonly string[],
): void {
  if (!raft.isBlank || raft.term > raft.log.lastTerm) {
    raft.refuse(id, 'already-bootstrapped');
    return;
  }
  raft.setTerm(raft.term + 1);
  const replaced = raft.configuration.restored && { replacedAt: raft.log.lastIndex + 1 };
  const first = withFeatures({ ...raft.configuration, ...replaced, members }, features);
  raft.appendNew('configuration', encodeConfiguration(first));
  raft.answer({ type: 'appended', id, index: raft.log.lastIndex, term: raft.term });
  if (members.length === 1) campaign(raft, { preVote: false, transfer: false });
  else raft.electionDeadline = Math.max(raft.now + raft.timing.heartbeatMs, raft.noElectionBefore);
}

/** Appends commands on the leader. Other nodes forward them or reject them. */
export function propose(
  raft: RaftState,
  id: number,
  commands: readonly NewCommand[],
  forward: boolean,
): void {
  if (raft.leadership === null) {
    const { term } = raft;
    forwardOrRefuse(raft, id, forward, { type: 'propose-request', term, id, commands });
    return;
  }
  answerPlaced(raft, id, appendCommands(raft, commands));
}

/**
 * Appends forwarded commands. Rejects requests of an earlier term, even if this node was the leader then: later commands
 * of the same follower may already be in the log, and the order of its commands must be kept.
 */
export function handleProposeRequest(raft: RaftState, from: NodeId, request: ProposeRequest): void {
  const isCurrent = request.term === raft.term;
  const refusal = isCurrent ? refusalOfSender(raft, from) : 'leadership-lost';
  const placed = refusal ?? appendCommands(raft, request.commands);
  expectCallers(raft, from);
  raft.send(from, { type: 'propose-response', ...placement(raft, request.id, placed) });
}

/**
 * A node learns the result of a write from its own log, and gets no entries after its removal. So the leader appends
 * nothing for it after that entry. The rejection is temporary, because the removal may still be undone.
 */
function refusalOfSender(raft: RaftState, from: NodeId): Refusal | null {
  if (raft.leadership === null) return 'not-leader';
  return findMember(raft.configuration, from) === undefined ? 'change-in-progress' : null;
}

function appendCommands(raft: RaftState, commands: readonly NewCommand[]): Placed | Refusal {
  const { leadership } = raft;
  if (leadership === null) return 'not-leader';
  if (raft.isHandingOver) return 'transfer-in-progress';
  if (leadership.uncommittedBytes >= raft.limits.maxUncommittedBytes) return 'overloaded';
  const index = raft.log.lastIndex + 1;
  const { term } = raft;
  raft.append(commands.map(({ type, data }, i) => ({ index: index + i, term, type, data })));
  return { index, term };
}

/**
 * Serves a read from the lease if possible. Otherwise the leader first confirms its leadership with a round of heartbeats,
 * and other nodes forward the read to the leader.
 */
export function read(raft: RaftState, id: number, forward: boolean, lease: boolean): void {
  if (raft.leadership === null) {
    forwardOrRefuse(raft, id, forward, { type: 'read-request', term: raft.term, id });
  } else if (lease && holdsLease(raft)) {
    raft.answer({ type: 'readable', id, index: raft.commitIndex });
  } else {
    awaitRound(raft, { id, from: null });
  }
}

export function handleReadRequest(raft: RaftState, from: NodeId, { id }: ReadRequest): void {
  awaitRound(raft, { id, from });
}

function awaitRound(raft: RaftState, ticket: ReadTicket): void {
  const reads = raft.leadership?.reads;
  if (reads === undefined) {
    answerRead(raft, ticket, { refusal: 'not-leader', index: 0 });
  } else if (reads.count >= raft.limits.maxWaiting) {
    answerRead(raft, ticket, { refusal: 'overloaded', index: 0 });
  } else {
    reads.add(ticket);
  }
}

export function requestChange(
  raft: RaftState,
  id: number,
  change: ChangeRequest,
  forward: boolean,
): void {
  if (raft.leadership === null) {
    const { term } = raft;
    forwardOrRefuse(raft, id, forward, { type: 'membership-request', term, id, change });
    return;
  }
  answerPlaced(raft, id, changeMembership(raft, change));
}

export function handleMembershipRequest(
  raft: RaftState,
  from: NodeId,
  request: MembershipRequest,
): void {
  const placed = refusalOfSender(raft, from) ?? changeMembership(raft, request.change);
  expectCallers(raft, from);
  raft.send(from, { type: 'membership-response', ...placement(raft, request.id, placed) });
}

/** Clients of that node wait until it has applied the current log, so it must learn the commit index without delay. */
function expectCallers(raft: RaftState, from: NodeId): void {
  const progress = raft.leadership?.progress.get(from);
  if (progress !== undefined) progress.awaited = raft.log.lastIndex;
}

/** The leader has responded to a request that this node had forwarded. */
export function handleForwarded(
  raft: RaftState,
  response: ProposeResponse | MembershipResponse | ReadResponse,
): void {
  const { id, refusal, index } = response;
  const unconfirmed = response.type === 'membership-response' ? response.unconfirmed : undefined;
  if (refusal !== null) answerPlaced(raft, id, unconfirmed?.length ? { unconfirmed } : refusal);
  else if (response.type === 'read-response') raft.answer({ type: 'readable', id, index });
  else raft.answer({ type: 'appended', id, index, term: response.entryTerm });
}

interface Placed {
  readonly index: number;
  readonly term: number;
}

type Placement = ReturnType<typeof changeMembership>;

/** The error code for a change that waits for its quorum check. Every version can decode this code, and retries after it. */
const awaitsQuorum = 'change-in-progress';

function answerPlaced(raft: RaftState, id: number, placed: Placement): void {
  if (typeof placed === 'string') raft.refuse(id, placed);
  else if ('unconfirmed' in placed) {
    raft.answer({ type: 'refused', id, refusal: awaitsQuorum, ...placed });
  } else raft.answer({ type: 'appended', id, ...placed });
}

function placement(
  raft: RaftState,
  id: number,
  placed: Placement,
): Omit<MembershipResponse, 'type'> {
  const { term } = raft;
  if (typeof placed === 'string') return { term, id, refusal: placed, index: 0, entryTerm: 0 };
  if ('unconfirmed' in placed) return { ...placement(raft, id, awaitsQuorum), ...placed };
  return { term, id, refusal: null, index: placed.index, entryTerm: placed.term };
}

/** Forwards a request to the leader if the caller allows it. Forwarded requests are not forwarded again. */
function forwardOrRefuse(
  raft: RaftState,
  id: number,
  forward: boolean,
  request: ProposeRequest | ReadRequest | MembershipRequest,
): void {
  if (raft.isBlank) raft.refuse(id, 'not-bootstrapped');
  else if (raft.isRemoved) raft.refuse(id, 'removed');
  // This node learns the result of a write from its own log, which a storage fault stops.
  else if (raft.storageFault !== null && request.type !== 'read-request') {
    raft.refuse(id, 'storage-fault');
  } else if (raft.leader === null) raft.refuse(id, 'no-leader');
  else if (!forward) raft.refuse(id, 'not-leader');
  else raft.send(raft.leader, request);
}
