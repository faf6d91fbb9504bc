import type { Member, PlacedConfiguration } from '../../src/core/configuration.js';
import type { Answer, LogWrite } from '../../src/core/effects.js';
import type { Entry } from '../../src/core/entry.js';
import type { CoreEvent } from '../../src/core/event.js';
import type { Heartbeat, HeartbeatResponse, Message } from '../../src/core/message.js';
import type { CoreStatus } from '../../src/core/status.js';

/** The output of the golden scripts. A change of a text here changes all scripts that print it. */

export function describeMessage(message: Message): string {
  switch (message.type) {
    case 'vote-request': {
      const { term, preVote, transfer, lastIndex, lastTerm } = message;
      const what = preVote ? 'requests a pre-vote' : 'requests a vote';
      const requested = transfer ? ' (election on request)' : '';
      return `${what} for term ${term}${requested}; last entry ${place(lastIndex, lastTerm)}`;
    }
    case 'vote-response': {
      const { term, preVote, refusal } = message;
      if (refusal !== null) return `refuses: ${refusal} (term ${term})`;
      return `grants its ${preVote ? 'pre-vote' : 'vote'} for term ${term}`;
    }
    case 'append-request': {
      const { term, prevIndex, prevTerm, entries, commit } = message;
      const what = entries.length === 0 ? 'no entries' : [...entries].map(describeEntry).join(', ');
      return `sends ${what} after ${place(prevIndex, prevTerm)}; commit ${commit} (term ${term})`;
    }
    case 'append-response': {
      const { term, match, rejectedIndex, conflictIndex, conflictTerm } = message;
      if (match !== null) return `acknowledges entries up to ${match}`;
      const candidate = place(conflictIndex, conflictTerm);
      return `refuses entries after ${rejectedIndex}; logs may match at ${candidate} (term ${term})`;
    }
    case 'heartbeat':
      return `heartbeat, commit ${message.commit}${describeRead(message)} (term ${message.term})`;
    case 'heartbeat-response':
      return `heartbeat response${describeRead(message)} (term ${message.term})`;
    case 'snapshot-request': {
      const { snapshot, offset, data } = message;
      const piece = `bytes ${offset} to ${offset + data.length} of ${snapshot.bytes}`;
      return `sends snapshot ${place(snapshot.index, snapshot.term)}, ${piece} (term ${message.term})`;
    }
    case 'snapshot-response': {
      const { index, received, done, term } = message;
      if (done) return `acknowledges entries up to ${index}`;
      return `acknowledges ${received} bytes of snapshot ${index} (term ${term})`;
    }
    case 'timeout-now':
      return `TimeoutNow (term ${message.term})`;
    case 'propose-request':
      return `forwards ${message.commands.map(({ data }) => text(data)).join(', ')}`;
    case 'read-request':
      return 'requests the read index';
    case 'membership-request':
      return `forwards a membership change: ${message.change.changes.map(({ type }) => type).join(', ')}`;
    case 'propose-response':
    case 'membership-response': {
      const { refusal, index, entryTerm } = message;
      return refusal === null ? `appended ${place(index, entryTerm)}` : `refuses: ${refusal}`;
    }
    case 'read-response':
      return message.refusal === null
        ? `read index ${message.index}`
        : `refuses: ${message.refusal}`;
  }
}

export function describeEvent(event: CoreEvent): string {
  switch (event.type) {
    case 'role-changed':
      return `becomes ${event.role} in term ${event.term}`;
    case 'leader-changed':
      return event.leader === null ? 'knows no leader' : `follows ${event.leader}`;
    case 'election-timeout':
      return {
        timeout: 'has heard from no leader for its election timeout',
        disconnected: 'has lost its connection to the leader',
        transfer: 'starts an election because the leader transfers leadership',
        stalled: 'starts an election because the leader cannot replicate',
        asked: 'starts an election because a caller requested it',
      }[event.cause];
    case 'election-started': {
      const { preVote, term, votesNeeded } = event;
      return `needs ${votesNeeded} ${preVote ? 'pre-votes' : 'votes'} for term ${term}`;
    }
    case 'vote-received': {
      const { from, refusal, tally, votesNeeded } = event;
      return refusal === null
        ? `counts the vote of ${from}: ${tally} of ${votesNeeded}`
        : `does not get the vote of ${from}: ${refusal}`;
    }
    case 'vote-cast': {
      const { candidate, preVote, refusal } = event;
      if (refusal !== null) return `refuses to vote for ${candidate}: ${refusal}`;
      return preVote ? `grants a pre-vote to ${candidate}` : `votes for ${candidate}`;
    }
    case 'election-won':
      return `wins the election of term ${event.term}`;
    case 'stepped-down':
      return `steps down: ${event.reason}`;
    case 'configuration-changed':
      return `${event.committed ? 'commits' : 'uses'} ${describeMembers(event.configuration)}`;
    case 'removed':
      return `knows that configuration ${event.index} has removed it`;
    case 'replication-started':
      return `starts to replicate to ${event.peer} from entry ${event.next}`;
    case 'replication-stalled':
      return `cannot replicate to ${event.peers.join(', ')}`;
    case 'replication-stopped':
      return `stops replicating to ${event.peer}`;
    case 'append-rejected':
      return `will retry ${event.peer} from entry ${event.next}`;
    case 'progress-changed':
      return `${event.state === 'probe' ? 'probes' : 'pipelines to'} ${event.peer} from entry ${event.next}`;
    case 'log-compacted':
      return `compacts its log up to entry ${event.upTo}`;
    case 'log-read-failed':
      return `cannot read entry ${event.index} for ${event.peer}`;
    case 'snapshot-sending':
      return `sends snapshot ${event.index} to ${event.peer}, which needs compacted entries`;
    case 'snapshot-sent':
      return `has sent snapshot ${event.index} to ${event.peer}`;
    case 'snapshot-receiving':
      return `receives snapshot ${event.index} from ${event.peer}`;
    case 'snapshot-installed':
      return `installs snapshot ${place(event.index, event.term)}`;
    case 'log-truncated':
      return `removes conflicting entries ${event.from} to ${event.to}`;
    case 'transfer-started':
      return `starts to transfer leadership to ${event.to}, and accepts no proposals`;
    case 'transfer-ended':
      return `${event.succeeded ? 'has transferred' : 'could not transfer'} leadership to ${event.to}`;
    case 'identity-mismatch':
      return `does not count ${event.peer}: its volume ${event.incarnation} is not a member`;
    case 'rolled-back':
      return `learns from ${event.peer} that it had entry ${event.index}`;
    case 'rollback-repaired':
      return `has caught up to ${event.index}, and votes again`;
    case 'peer-rolled-back':
      return `learns that ${event.peer} was rolled back`;
    case 'storage-fault':
      return event.fault === null
        ? 'can write to its disk again'
        : `cannot write to its disk: ${event.fault}`;
    case 'bad-message':
      return `ignores ${event.peer}, which ${event.reason}`;
  }
}

export function describeAnswer(answer: Answer): string {
  switch (answer.type) {
    case 'appended':
      return `appended ${place(answer.index, answer.term)}`;
    case 'readable':
      return `read index ${answer.index}`;
    case 'done':
      return 'done';
    case 'refused':
      return answer.unconfirmed
        ? `retry after a quorum has stored the no-op`
        : `refused: ${answer.refusal}`;
  }
}

export function describeWrite({ hardState, base, entries }: LogWrite): string {
  const parts = [...entries].map(describeEntry);
  if (base !== null) parts.unshift(`a log that starts after ${place(base.index, base.term)}`);
  if (hardState !== null) {
    const { term, votedFor } = hardState;
    parts.unshift(`term ${term}, ${votedFor === null ? 'no vote' : `vote ${votedFor}`}`);
  }
  return parts.join(', ');
}

export function describeCommitted(entries: readonly Entry[]): string {
  return `commits ${entries.map(({ index }) => index).join(', ')}`;
}

/**
 * One line of the table that `show` prints: the terms of the log, with a bar after the last committed
 * entry. Compacted entries are shown as a range, for example `[1 to 4]`.
 */
export function describeStatus(status: CoreStatus, log: readonly number[]): string {
  const { role, term, commitIndex, lastIndex } = status;
  const base = lastIndex - log.length;
  const committed = log.slice(0, commitIndex - base).map(String);
  if (base > 0) committed.unshift(`[1 to ${base}]`);
  const terms = `${committed.join(' ')} | ${log.slice(commitIndex - base).join(' ')}`;
  return `${role.padEnd(13)} term ${term}   log ${terms.trim()}`;
}

function describeEntry(entry: Entry): string {
  const { index, term, type, data } = entry;
  const what = type === 'command' ? (data.length === 0 ? '' : ` ${text(data)}`) : ` (${type})`;
  return `${place(index, term)}${what}`;
}

function describeMembers({ index, members, outgoing }: PlacedConfiguration): string {
  const from = outgoing === null ? '' : `${names(outgoing)} → `;
  return `configuration ${index}: ${from}${names(members)}`;
}

function names(members: readonly Member[]): string {
  return members.map(({ id, role }) => (role === 'voter' ? id : `${id} (learner)`)).join(' ');
}

function describeRead({ readPosition }: Heartbeat | HeartbeatResponse): string {
  return readPosition === 0 ? '' : `, reads up to ${readPosition}`;
}

/** Identifies an entry by index and term: `3@2` is entry 3 of term 2. */
function place(index: number, term: number): string {
  return `${index}@${term}`;
}

function text(data: Uint8Array): string {
  return `'${Buffer.from(data).toString()}'`;
}
