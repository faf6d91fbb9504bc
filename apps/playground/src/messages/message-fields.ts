import type { TracedMessage } from '@quorate/contract';
import { t, type Text } from '../lessons/lesson.js';

export interface Field {
  readonly name: string;
  readonly value: string;
  readonly meaning?: Text;
}

/** A message with the names of the paper's figures 2 and 13, where it has them. */
export interface PaperMessage {
  readonly name: Text;
  readonly fields: readonly Field[];
}

const field = (name: string, value: unknown, en: string, de: string): Field => ({
  name,
  value: String(value),
  meaning: t(en, de),
});

const named = (name: string) => t(name, name);

const answerTo = (name: string) => t(`Answer to ${name}`, `Antwort auf ${name}`);

const itsTerm = ['the term of that entry', 'der Term dieses Eintrags'] as const;

export function inPaperWords(message: TracedMessage): PaperMessage {
  const { name, fields } = withoutTerm(message);
  const term =
    message.preVote === true
      ? field('term', message.term, 'the term of the election', 'der Term der Wahl')
      : field('term', message.term, 'the term of the sender', 'der Term des Absenders');
  return { name, fields: [term, ...fields] };
}

function withoutTerm(message: TracedMessage): PaperMessage {
  const request = message.preVote === true ? 'RequestVote (pre-vote)' : 'RequestVote';
  const commit = field(
    'leaderCommit',
    message.commit,
    'committed up to here',
    'bis hier committet',
  );
  switch (message.type) {
    case 'append-request':
      return {
        name: named('AppendEntries'),
        fields: [
          field(
            'prevLogIndex',
            message.prevIndex,
            'the entry before the new ones',
            'der Eintrag vor den neuen',
          ),
          field('prevLogTerm', message.prevTerm, ...itsTerm),
          field(
            'entries',
            rangeOf(message.entries),
            'the entries to store',
            'die zu speichernden Einträge',
          ),
          commit,
        ],
      };
    case 'append-response':
      return { name: answerTo('AppendEntries'), fields: appendAnswer(message) };
    case 'heartbeat':
      return {
        name: t(
          'Heartbeat (AppendEntries without entries)',
          'Heartbeat (AppendEntries ohne Einträge)',
        ),
        fields: [commit],
      };
    case 'heartbeat-response':
      return { name: t('Answer to a heartbeat', 'Antwort auf einen Heartbeat'), fields: [] };
    case 'vote-request':
      return {
        name: named(request),
        fields: [
          field(
            'lastLogIndex',
            message.lastIndex,
            'the candidate’s last entry',
            'der letzte Eintrag des Kandidaten',
          ),
          field('lastLogTerm', message.lastTerm, ...itsTerm),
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
        name: named('InstallSnapshot'),
        fields: [
          field(
            'lastIncludedIndex',
            message.index,
            'the last entry that it replaces',
            'der letzte Eintrag, den er ersetzt',
          ),
          field('lastIncludedTerm', message.snapshotTerm, ...itsTerm),
        ],
      };
    default: {
      const fields = Object.entries(message)
        .filter(([name]) => name !== 'type' && name !== 'term')
        .map(([name, value]) => ({ name, value: String(value) }));
      return { name: named(message.type), fields };
    }
  }
}

function appendAnswer({ match, conflictIndex, conflictTerm }: TracedMessage): Field[] {
  const success = field(
    'success',
    match !== null,
    'whether the previous entry matched',
    'ob der vorige Eintrag passte',
  );
  if (match !== null) {
    return [
      success,
      field('matchIndex', match, 'the logs match up to here', 'bis hier gleichen sich die Logs'),
    ];
  }
  return [
    success,
    field(
      'conflictIndex',
      conflictIndex,
      'the last entry that may match',
      'der letzte Eintrag, der passen kann',
    ),
    field('conflictTerm', conflictTerm, ...itsTerm),
  ];
}

function rangeOf(entries: TracedMessage['entries']): string {
  if (entries === undefined) return '–';
  return entries.from === entries.to ? String(entries.from) : `${entries.from}–${entries.to}`;
}
