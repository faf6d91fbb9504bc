import { findMember } from '../../core/configuration.js';
import type { StorageFault } from '../../core/disk-progress.js';
import type { LogIndex, NodeId } from '../../core/entry.js';
import type { Refusal } from '../../core/message.js';
import type { RaftCore } from '../../core/raft-core.js';
import {
  type FailedEntry,
  type LeaderHint,
  type Outcome,
  RaftError,
  type RaftErrorCode,
  RefusedCommandError,
} from '../../errors.js';
import type { SessionRefusal } from '../../replica/sessions/applied.js';
import {
  type CommandFailure,
  droppedResult,
  refusalPrefix,
} from '../../replica/sessions/command-failure.js';

/** The properties of a call that its error message contains. */
interface FailedCall {
  readonly timeoutMs: number;
  readonly outcome: Outcome;
}

/** The reasons outside of the core for which a node does not serve. */
export interface ServingObstacles {
  /** What a blank node waits for before it joins a cluster automatically, as a sentence. null if it does not wait. */
  awaited(): string | null;
  /** Why the node does not serve beside a second cluster, and what to do. null if it knows no second cluster. */
  conflict(): string | null;
  /** Why this node has no leader, if that is known: members reject its program, or it waits. */
  refusal?(): string | null;
}

/** Why a node applies no entries although they are committed, and how to avoid that. */
export function snapshotPause(id: NodeId): string {
  return `${id} applies no commands until it has read its state for a snapshot. To avoid this pause, let the state machine's snapshot() copy the state first, and set hasStableSnapshots.`;
}

/** Creates the errors of this node's calls. Each says what happened, whether it may have taken effect, and what to do. */
export class Failures {
  constructor(
    private readonly id: NodeId,
    private readonly core: Pick<RaftCore, 'configuration' | 'leader' | 'storageFault'>,
    private readonly node: ServingObstacles,
    private readonly applier?: { readonly waitsForSnapshot: boolean },
  ) {}

  /** The leader that this node follows, or itself. */
  leaderHint(): LeaderHint | null {
    const { leader: id, configuration } = this.core;
    if (id === null) return null;
    const { address = '', attributes = {} } = findMember(configuration, id) ?? {};
    return { id, address, attributes };
  }

  /** @param outcome `unknown` if an earlier attempt of the rejected request may have been applied */
  refused(cause: Refusal, outcome: Outcome = 'not-applied'): RaftError {
    // A node whose disk fails cannot lead. If there is no leader either, the disk is the likely cause.
    const refusal =
      cause === 'no-leader' && this.core.storageFault !== null ? 'storage-fault' : cause;
    const [code, isPassing] = refusalCodes[refusal];
    const retryable = isPassing || (refusal === 'not-bootstrapped' && this.node.awaited() !== null);
    const message = `${this.explain(refusal)} ${outcomeOfAttempts(outcome)}`;
    return this.error(code, outcome, retryable, message);
  }

  /** A change of voters has timed out. Its outcome is `unknown` if the leader has not responded to the last retry. */
  noQuorum({ outcome }: FailedCall, unconfirmed: readonly NodeId[]): RaftError {
    const message =
      `the membership change would leave the cluster without a quorum: ${unconfirmed.join(', ')} did not store a new log entry in time ` +
      `(down, unreachable, out of disk space or still catching up). ${outcomeOfAttempts(outcome)} ` +
      'Repair or wait for each named node, or remove it if it is permanently lost, and then try again.';
    return this.error(
      outcome === 'unknown' ? 'deadline' : 'peer-unreachable',
      outcome,
      true,
      message,
    );
  }

  transferUnfinished(refusal: Refusal): RaftError {
    const [code, retryable] = refusalCodes[refusal];
    const message = `${this.explain(refusal)} The target may still become the leader, so check first which node leads.`;
    return this.error(code, 'unknown', retryable, message);
  }

  /** The entry is committed, but the session table rejected it (thesis §6.3). */
  refusedBySessions(refusal: SessionRefusal, inDoubt: boolean): RaftError {
    // An earlier attempt may follow this one in the log, and may be applied.
    const outcome = inDoubt ? 'unknown' : 'not-applied';
    const [code, explanation] = sessionRefusals[refusal];
    const message = `${explanation} ${outcomeOfAttempts(outcome)}`;
    return this.error(code, outcome, refusal === 'overloaded', message);
  }

  deadline({ timeoutMs, outcome }: FailedCall): RaftError {
    const message = `${this.id} got no response within ${timeoutMs} ms: ${inWords(outcome)}`;
    return this.error('deadline', outcome, true, this.withPause(message));
  }

  /** @param ageMs the greatest possible age of this node's state; Infinity if it is unknown */
  stale({ timeoutMs }: FailedCall, maxStaleMs: number, ageMs: number): RaftError {
    const age =
      ageMs === Infinity
        ? 'does not know how old its state is'
        : `may be ${Math.ceil(ageMs)} ms behind the cluster`;
    const message = `${this.id} ${age}, and could not confirm a state of at most ${maxStaleMs} ms within ${timeoutMs} ms. Allow an older state, or read from another node.`;
    return this.error('stale', 'not-applied', true, this.withPause(message));
  }

  /** A read waited for an entry that this node did not apply in time. */
  behind({ timeoutMs }: FailedCall, minIndex: LogIndex, appliedIndex: LogIndex): RaftError {
    const message = `${this.id} has applied the log up to index ${appliedIndex}, but did not reach index ${minIndex} within ${timeoutMs} ms. Try again.`;
    return this.error('deadline', 'not-applied', true, this.withPause(message));
  }

  /** A read waited for an async `finish`. */
  restoring({ timeoutMs }: FailedCall): RaftError {
    const message = `${this.id} is restoring a snapshot, and did not finish within ${timeoutMs} ms. Try again, or read from another node.`;
    return this.error('deadline', 'not-applied', true, message);
  }

  aborted({ outcome }: FailedCall, reason: unknown): RaftError {
    const message = `the caller aborted the request: ${inWords(outcome)}`;
    return this.error('aborted', outcome, false, message, reason);
  }

  /** The node had to stop. @param entry the command that the state machine could not apply */
  fatal(reason: string, cause: unknown, entry: FailedEntry | null = null): RaftError {
    const message = `${this.id} has stopped, because ${reason}`;
    return this.error('stopped', 'unknown', false, message, cause, entry);
  }

  /** The command is committed, and failed on every member. */
  commandFailed({ index, term }: FailedEntry, failure: CommandFailure): RaftError {
    const { name, message } = failure;
    if (name.startsWith(refusalPrefix)) {
      const cause = new RefusedCommandError(message, { cause: failure.cause });
      cause.name = name.replace(refusalPrefix, '');
      const refused = `the command was rejected, and nothing was changed: ${message}`;
      return this.error('command-failed', 'not-applied', false, refused, cause, { index, term });
    }
    const cause = Object.assign(new Error(message), { name });
    const explained =
      name === droppedResult.name
        ? `${message} (entry ${index} of term ${term}). Do not send it again.`
        : `the state machine could not apply the command (entry ${index} of term ${term}): ${message}. ` +
          'It may have changed something before it failed. Do not send it again unchanged.';
    return this.error('command-failed', 'unknown', false, explained, cause, { index, term });
  }

  stopped({ outcome }: Pick<FailedCall, 'outcome'>, cause?: unknown): RaftError {
    const message = `${this.id} is stopped: ${inWords(outcome)}`;
    return this.error('stopped', outcome, false, message, cause);
  }

  /** The command was certainly not applied: the log has a later leader's entry at or before its index. */
  leadershipLost(): RaftError {
    const message =
      'the leader was replaced before it had committed the request, and a new leader has overwritten ' +
      'the entry. Nothing was changed; send it again.';
    return this.error('leadership-lost', 'not-applied', true, message);
  }

  /** The connection to the leader closed before its response arrived. */
  leaderGone(leader: NodeId): RaftError {
    const message = `the connection to the leader ${leader} broke before it responded: ${inWords('unknown')}`;
    return this.error('leadership-lost', 'unknown', true, message);
  }

  /** The leader reported the command's index so late that this node had already discarded its result. */
  resultGone(): RaftError {
    const message = `the leader responded so late that the result was no longer stored: ${inWords('unknown')}`;
    return this.error('deadline', 'unknown', true, message);
  }

  /** This node was so far behind that it received a snapshot instead of the entry, so it has no result. */
  coveredBySnapshot(): RaftError {
    const message = `${this.id} received a snapshot that replaces the entry of the request: ${inWords('unknown')}`;
    return this.error('leadership-lost', 'unknown', true, message);
  }

  /** @param earlier the error of the proposal before this one in its chain */
  afterFailure({ outcome }: FailedCall, earlier: RaftError): RaftError {
    const message = `an earlier command of the same batch has failed, so this one was not sent. ${outcomeOfAttempts(outcome)}`;
    return this.error(earlier.code, outcome, earlier.retryable, message, earlier.cause ?? earlier);
  }

  tooManyWaiting(limit: string): RaftError {
    const message = `${this.id} has reached its limit of open requests (${limit}). Nothing was changed; try again later.`;
    return this.error('overloaded', 'not-applied', true, message);
  }

  private withPause(message: string): string {
    return this.applier?.waitsForSnapshot ? `${message} ${snapshotPause(this.id)}` : message;
  }

  private explain(refusal: Refusal): string {
    const leader = this.leaderHint();
    const elsewhere =
      leader === null ? 'no leader is known at the moment' : `the leader is ${leader.id}`;
    switch (refusal) {
      case 'not-leader':
        return `${this.id} is not a leader: ${elsewhere}. ${leader === null ? 'Try again.' : 'Send the request there, or let this node forward it.'}`;
      case 'no-leader':
        if (leader !== null && this.core.configuration.index === 0) {
          return `${this.id} has not yet received the log or snapshot of the leader ${leader.id}. Try again, or use another node.`;
        }
        return leader === null
          ? `${this.id} knows no leader: ${this.node.refusal?.() ?? 'an election is in progress, or a majority of the voters cannot be reached. Try again.'}`
          : `${this.id} has no connection to the leader ${leader.id}. Try again.`;
      case 'leader-not-ready':
        return `the leader was just elected and is not ready yet. Try again.`;
      case 'leadership-lost':
        return `the leader lost its leadership. Try again.`;
      case 'not-bootstrapped':
        return `${this.id} belongs to no cluster yet${this.wayIntoCluster()}`;
      case 'already-bootstrapped':
        return `${this.id} already belongs to a cluster and cannot bootstrap another.`;
      case 'transfer-in-progress':
        return `a leadership transfer is in progress. Try again.`;
      case 'transfer-target-unfit':
        return `the leadership cannot be transferred to that node: the target has to be another voter that responds and has an up-to-date log.`;
      case 'transfer-timed-out':
        return `the target of the leadership transfer did not win an election in time; ${elsewhere}.`;
      case 'change-in-progress':
        return `an earlier membership change is not committed yet. Try again.`;
      case 'configuration-changed':
        return `the membership has changed since this change was prepared: ${this.id} now has configuration ${this.core.configuration.index}. Check its members, and retry the change if it is still needed.`;
      case 'not-a-voter':
        return `${this.id} has no vote, and only voters can campaign. Promote a learner first; a rolled-back member must catch up.`;
      case 'unknown-member':
        return `the cluster has no member with this id.`;
      case 'last-voter':
        return `the cluster would be left without a voter.`;
      case 'id-in-use':
        return `this is the id of the leader, which is running: give the other node a different id.`;
      case 'address-in-use':
        return `another member has this address: use a different one, or remove the other member in the same change.`;
      case 'removed':
        return (
          this.node.conflict() ??
          `${this.id} has been removed from the cluster. Ask a member, or let a member add this node again.`
        );
      case 'overloaded':
        return `the cluster has reached its limit of uncommitted writes and waiting requests. Try again later.`;
      case 'storage-fault':
        return `the disk of ${this.id} ${storageFaults[this.core.storageFault ?? 'failed']}`;
    }
  }

  private wayIntoCluster(): string {
    const awaited = this.node.awaited();
    return awaited === null
      ? ': bootstrap it as the first member of a new one, or add it at a member of an existing one.'
      : `. ${awaited}`;
  }

  private error(
    code: RaftErrorCode,
    outcome: Outcome,
    retryable: boolean,
    message: string,
    cause?: unknown,
    entry: FailedEntry | null = null,
  ): RaftError {
    const leader = this.leaderHint();
    return new RaftError(code, message, { outcome, retryable, leader, cause, entry });
  }
}

function inWords(outcome: Outcome): string {
  return outcome === 'unknown'
    ? 'the request may have been applied, or may still be. Check before you send it again.'
    : 'nothing was changed.';
}

function outcomeOfAttempts(outcome: Outcome): string {
  return outcome === 'unknown'
    ? 'An earlier attempt of the request may have been applied, or may still be.'
    : 'Nothing was changed.';
}

const sessionRefusals: Readonly<
  Record<SessionRefusal, readonly [code: RaftErrorCode, explanation: string]>
> = {
  'session-expired': [
    'session-expired',
    'the session does not exist: it was idle for longer than its TTL, or was closed. Open a new one.',
  ],
  'session-sequence': [
    'session-sequence',
    'this sequence number of the session is too old, or was used for another command.',
  ],
  'key-reused': ['key-reused', 'the idempotency key was used for another command.'],
  overloaded: [
    'overloaded',
    'the cluster has reached its limit of sessions, or of stored results for this session. Try again later.',
  ],
  malformed: ['invalid-argument', 'the content of the session entry is invalid.'],
};

const storageFaults: Readonly<Record<StorageFault, string>> = {
  full: 'is full. Free some space: no restart is needed.',
  failed: "fails to write. See the node's log.",
  stalled: 'does not respond: a write takes too long. Try again, or use another node.',
};

const refusalCodes: Readonly<Record<Refusal, readonly [code: RaftErrorCode, retryable: boolean]>> =
  {
    'not-leader': ['not-leader', true],
    'no-leader': ['no-leader', true],
    'leader-not-ready': ['no-leader', true],
    'leadership-lost': ['leadership-lost', true],
    'not-bootstrapped': ['not-bootstrapped', false],
    'already-bootstrapped': ['already-bootstrapped', false],
    'transfer-in-progress': ['transfer-in-progress', true],
    'transfer-target-unfit': ['transfer-failed', false],
    'transfer-timed-out': ['transfer-failed', true],
    'change-in-progress': ['change-in-progress', true],
    'configuration-changed': ['configuration-changed', false],
    'not-a-voter': ['not-a-voter', false],
    'unknown-member': ['unknown-member', false],
    'last-voter': ['last-voter', false],
    'id-in-use': ['peer-mismatch', false],
    'address-in-use': ['address-in-use', false],
    removed: ['removed', false],
    overloaded: ['overloaded', true],
    'storage-fault': ['storage-fault', true],
  };
