import type { TracedMessage } from '@quorate/contract';

interface Field {
  readonly name: string;
  readonly value: string;
  readonly meaning?: string;
}

/** A message with the names of the paper's figures 2 and 13, where it has them. */
interface PaperMessage {
  readonly name: string;
  readonly fields: readonly Field[];
}

const field = (name: string, value: unknown, meaning: string): Field => ({
  name,
  value: String(value),
  meaning,
});

const answerTo = (name: string) => `Response to ${name}`;

const itsTerm = 'the term of that entry';

export function inPaperWords(message: TracedMessage): PaperMessage {
  const { name, fields } = withoutTerm(message);
  const term =
    message.preVote === true
      ? field('term', message.term, 'the term of the election')
      : field('term', message.term, 'the term of the sender');
  return { name, fields: [term, ...fields] };
}

function withoutTerm(message: TracedMessage): PaperMessage {
  const request = message.preVote === true ? 'RequestVote (pre-vote)' : 'RequestVote';
  const commit = field('leaderCommit', message.commit, 'committed up to here');
  switch (message.type) {
    case 'append-request':
      return {
        name: 'AppendEntries',
        fields: [
          field('prevLogIndex', message.prevIndex, 'the entry before the new ones'),
          field('prevLogTerm', message.prevTerm, itsTerm),
          field('entries', rangeOf(message.entries), 'the entries to store'),
          commit,
        ],
      };
    case 'append-response':
      return { name: answerTo('AppendEntries'), fields: appendAnswer(message) };
    case 'heartbeat':
      return {
        name: 'Heartbeat (AppendEntries without entries)',
        fields: [commit],
      };
    case 'heartbeat-response':
      return { name: 'Response to a heartbeat', fields: [] };
    case 'vote-request':
      return {
        name: request,
        fields: [
          field('lastLogIndex', message.lastIndex, 'the candidate’s last entry'),
          field('lastLogTerm', message.lastTerm, itsTerm),
        ],
      };
    case 'vote-response': {
      const { refusal } = message;
      const granted = { name: 'voteGranted', value: String(refusal === null) };
      const reason = typeof refusal === 'string' ? [{ name: 'refusal', value: refusal }] : [];
      return { name: answerTo(request), fields: [granted, ...reason] };
    }
    case 'snapshot-request':
      return {
        name: 'InstallSnapshot',
        fields: [
          field('lastIncludedIndex', message.index, 'the last entry that it replaces'),
          field('lastIncludedTerm', message.snapshotTerm, itsTerm),
        ],
      };
    default: {
      const fields = Object.entries(message)
        .filter(([name]) => name !== 'type' && name !== 'term')
        .map(([name, value]) => ({ name, value: String(value) }));
      return { name: message.type, fields };
    }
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
