import type { TracedMessage } from '@quorate/contract';

interface Field {
  readonly name: string;
  readonly value: string;
  readonly meaning?: string;
}

const field = (name: string, value: unknown, meaning: string): Field => ({
  name,
  value: String(value),
  meaning,
});

const itsTerm = 'the term of that entry';

/** The fields of a message, with the names of the paper's figures 2 and 13 where it has them. */
export function paperFields(message: TracedMessage): Field[] {
  const term =
    message.preVote === true
      ? field('term', message.term, 'the term of the election')
      : field('term', message.term, 'the term of the sender');
  return [term, ...withoutTerm(message)];
}

function withoutTerm(message: TracedMessage): Field[] {
  const commit = field('leaderCommit', message.commit, 'committed up to here');
  switch (message.type) {
    case 'append-request':
      return [
        field('prevLogIndex', message.prevIndex, 'the entry before the new ones'),
        field('prevLogTerm', message.prevTerm, itsTerm),
        field('entries', rangeOf(message.entries), 'the entries to store'),
        commit,
      ];
    case 'append-response':
      return appendAnswer(message);
    case 'heartbeat':
      return [commit];
    case 'heartbeat-response':
      return [];
    case 'vote-request':
      return [
        field('lastLogIndex', message.lastIndex, 'the candidate’s last entry'),
        field('lastLogTerm', message.lastTerm, itsTerm),
      ];
    case 'vote-response': {
      const { refusal } = message;
      const granted = { name: 'voteGranted', value: String(refusal === null) };
      const reason = typeof refusal === 'string' ? [{ name: 'refusal', value: refusal }] : [];
      return [granted, ...reason];
    }
    case 'snapshot-request':
      return [
        field('lastIncludedIndex', message.index, 'the last entry that it replaces'),
        field('lastIncludedTerm', message.snapshotTerm, itsTerm),
      ];
    default:
      return Object.entries(message)
        .filter(([name]) => name !== 'type' && name !== 'term')
        .map(([name, value]) => ({ name, value: String(value) }));
  }
}

function appendAnswer({ match, conflictIndex, conflictTerm }: TracedMessage): Field[] {
  const success = field('success', match !== null, 'whether the previous entry matched');
  if (match !== null) {
    return [success, field('matchIndex', match, 'the logs match up to here')];
  }
  return [
    success,
    field('conflictIndex', conflictIndex, 'the last entry that may match'),
    field('conflictTerm', conflictTerm, itsTerm),
  ];
}

function rangeOf(entries: TracedMessage['entries']): string {
  if (entries === undefined) return '–';
  return entries.from === entries.to ? String(entries.from) : `${entries.from}–${entries.to}`;
}
