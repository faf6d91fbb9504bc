import type { ChangeRequest, Entries, Member, Message } from '@quorate/raft';
import { type Effects, EntryBatch, type Input, type RaftCore } from '@quorate/raft/internals';

/** Describes one step of a core in one line: its input, its new state and its effects. */
export function describeStep(core: RaftCore, input: Input, effects: Effects): () => string {
  const { role, term, commitIndex, lastIndex } = core;
  return () => {
    const state = `${role} in term ${term}, log ${lastIndex}, commit ${commitIndex}`;
    return [describeInput(input), state, ...describeEffects(effects)].join(' · ');
  };
}

function describeInput(input: Input): string {
  switch (input.type) {
    case 'message':
      return `from ${input.from} (${input.incarnation}): ${describeMessage(input.message)}`;
    case 'peer-disconnected':
      return `connection from ${input.peer} closed`;
    case 'persisted':
    case 'persist-failed':
      return `${input.type} ${input.write}`;
    case 'propose':
      return `propose #${input.id}: ${input.commands.length} commands`;
    case 'change-membership':
      return `change #${input.id}: ${describeChange(input.change)}`;
    case 'transfer-leadership':
      return `transfer #${input.id} to ${input.to ?? 'any voter'}`;
    case 'snapshot-taken':
      return `snapshot ${input.snapshot.index} taken`;
    case 'snapshot-read':
      return `snapshot ${input.snapshot.index} at ${input.offset} for ${input.to}: ${input.data?.length ?? 'no'} bytes`;
    case 'entries-read':
      return `entries from ${input.from} for ${input.to}: ${'error' in input.result ? input.result.error : input.result.length}`;
    case 'snapshot-stored':
      return `snapshot ${input.snapshot.index}: ${input.received} bytes stored`;
    case 'read':
    case 'bootstrap':
    case 'campaign':
      return `${input.type} #${input.id}`;
    case 'connection-changed':
    case 'peer-rolled-back':
      return `${input.type}: ${input.peer}`;
    case 'acknowledged':
      return `${input.peer} has seen it with term ${input.seen.term} and entry ${input.seen.index}`;
    case 'tick':
    case 'disk-stalled':
    case 'evict-entries':
    case 'drop-entries':
    case 'reconfigure':
    case 'retire':
      return input.type;
  }
}

export function describeMessage(message: Message): string {
  switch (message.type) {
    case 'append-request': {
      const { term, session, prevIndex, prevTerm, entries, commit } = message;
      const after = `after ${prevIndex}@${prevTerm}: ${describeEntries(entries)}`;
      return `append-request, term ${term}, ${after}, commit ${commit}, session ${session}`;
    }
    case 'append-response': {
      const { term, session, match, rejectedIndex, conflictIndex, conflictTerm } = message;
      const outcome =
        match === null
          ? `rejected after ${rejectedIndex}, retry from ${conflictIndex}@${conflictTerm}`
          : `match ${match}`;
      return `append-response, term ${term}, ${outcome}, session ${session}`;
    }
    case 'snapshot-request': {
      const { term, session, snapshot, offset, data } = message;
      const piece = `${data.length} of ${snapshot.bytes} bytes at ${offset}`;
      return `snapshot-request, term ${term}, ${snapshot.index}@${snapshot.term}: ${piece}, session ${session}`;
    }
    case 'propose-request':
      return `propose-request #${message.id}, term ${message.term}, ${message.commands.length} commands`;
    case 'membership-request':
      return `membership-request #${message.id}, term ${message.term}, ${describeChange(message.change)}`;
    default: {
      const { type, ...fields } = message;
      const given = Object.entries(fields).filter(([, value]) => value !== undefined);
      const values = given.map(([name, value]) => `${name} ${String(value)}`);
      return `${type}, ${values.join(', ')}`;
    }
  }
}

function describeEntries(entries: Entries): string {
  const first = entries.at(0);
  const last = entries.at(entries.length - 1);
  if (first === undefined || last === undefined) return 'nothing';
  const changes = EntryBatch.of(entries).ofType('configuration').length;
  const what = changes === 0 ? '' : `, ${changes} of type configuration`;
  return `${first.index}@${first.term} to ${last.index}@${last.term}${what}`;
}

function describeChange({ changes, expectedIndex }: ChangeRequest): string {
  const each = changes.map((change) =>
    change.type === 'add'
      ? `add ${change.member.id} (${change.member.incarnation})`
      : `${change.type} ${change.id}`,
  );
  return `${each.join(' + ')}${expectedIndex === null ? '' : `, expecting ${expectedIndex}`}`;
}

function describeMembers(members: readonly Member[]): string {
  return members.map(({ id, role }) => `${id} ${role}`).join(', ');
}

function* describeEffects({ write, snapshots, answers, events }: Effects): Generator<string> {
  for (const event of events) {
    if (event.type === 'vote-cast') {
      yield `${event.refusal ?? 'votes'} for ${event.candidate} in ${event.term}${event.preVote ? ' (pre-vote)' : ''}`;
    } else if (event.type === 'configuration-changed') {
      const { index, members, outgoing } = event.configuration;
      const from = outgoing === null ? '' : `${describeMembers(outgoing)} → `;
      yield `configuration ${index}: ${from}${describeMembers(members)}`;
    } else if (event.type === 'log-truncated') yield `removes entries ${event.from} to ${event.to}`;
    else if (event.type === 'removed') yield `removed by configuration ${event.index}`;
    else if (event.type === 'replication-stalled') yield `stalled by ${event.peers.join(', ')}`;
    else if (event.type === 'stepped-down') yield `steps down: ${event.reason}`;
  }
  if (write !== null) {
    const { id, hardState, base, entries } = write;
    if (base !== null) yield `starts a new log after ${base.index}@${base.term}`;
    const vote = hardState === null ? '' : `, term ${hardState.term} vote ${hardState.votedFor}`;
    yield `write ${id}: ${describeEntries(entries)}${vote}`;
  }
  for (const task of snapshots) {
    if (task.type === 'compact') yield `compacts the log up to ${task.upTo}`;
    else if (task.type === 'take') yield 'asks for a new snapshot';
    else if (task.type === 'read-entries') yield `reads entries from ${task.from} for ${task.to}`;
    else yield `${task.type}s snapshot ${task.snapshot.index}`;
  }
  for (const { type, id } of answers) yield `#${id} ${type}`;
}
