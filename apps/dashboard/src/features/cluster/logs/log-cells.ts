import type { LogEntry } from '@quorate/contract';
import { isQueueKey, queueOfKey } from '@quorate/job-admin';
import { isTopicKey } from '@quorate/topic/internals';
import { beginsTerm, type NodeLog, termAt } from '../../../history/logs/node-log.js';
import { integer } from '../../../text/notation.js';
import { oneLine, visible, visibleInQuotes } from '../../../text/visible.js';

/**
 * A `conflicting` entry differs from the leader's, and will be removed. The leader has no
 * `unwritten` one yet.
 */
export type LogCell =
  | 'applied'
  | 'committed'
  | 'uncommitted'
  | 'conflicting'
  | 'missing'
  | 'compacted'
  | 'unwritten';

/**
 * What a node has at an index.
 * @param leader the leader's log; null while there is none
 * @param end the last index that this log has or lacks
 */
export function cellOf(log: NodeLog, leader: NodeLog | null, end: number, index: number): LogCell {
  if (index > end) return 'unwritten';
  if (index > log.last) return 'missing';
  if (index < log.first) return 'compacted';
  if (index <= log.commit) return index <= log.applied ? 'applied' : 'committed';
  if (!leader) return 'uncommitted';
  // What follows a conflicting entry is removed with it, also behind the end of the leader's log.
  const compared = Math.min(index, leader.last);
  const [own, leaders] = [termAt(log, compared), termAt(leader, compared)];
  return own !== null && leaders !== null && own !== leaders ? 'conflicting' : 'uncommitted';
}

export const cellTexts: Record<LogCell, string> = {
  // The state machine may have rejected the command, so the text does not call it applied.
  applied: 'committed',
  committed: 'committed, not applied yet',
  // Another node may know more, and a node forgets its commit index when it restarts.
  uncommitted: 'not known to be committed',
  conflicting: 'conflicts with the leader’s, will be removed',
  missing: 'missing',
  compacted: 'in the snapshot',
  unwritten: 'not written yet',
};

export function describeCell(log: NodeLog, index: number, cell: LogCell): string {
  const term = termAt(log, index);
  return `${log.id}, entry ${integer(index)}${term === null ? '' : `, term ${term}`}: ${cellTexts[cell]}`;
}

/** The kinds of entries that are no commands. A small square shows the sign, and a large one the label. */
export const marks = {
  configuration: { sign: '⚙', label: '⚙ config', text: 'a membership configuration' },
  joint: { sign: '⚙⚙', label: '⚙ joint', text: 'a joint configuration of old and new members' },
  'no-op': {
    sign: '∅',
    label: 'no-op',
    text: 'the empty entry that begins a leader’s term or precedes a change of voters',
  },
  session: { sign: '◷', label: '◷ clock', text: 'the leader’s clock, sessions and renewals' },
};

export type EntryMark = keyof typeof marks | null;

/** @param content null if the entry has not been read */
export function markOf(log: NodeLog, index: number, content: LogEntry | null = null): EntryMark {
  const type = log.configurations.get(index) ?? content?.type;
  if (index > log.last || type === 'command') return null;
  // A write in a session, or with an idempotency key, is a command too.
  if (type === 'session' && (content?.command ?? content?.text)) return null;
  return type ?? (beginsTerm(log, index) ? 'no-op' : null);
}

/** Whether an entry only keeps time or sessions: the leader's clock, or the renewal of a lease. */
export function keepsTime({ type, command, text, subject }: LogEntry): boolean {
  return subject?.kind === 'renew-lease' || (type === 'session' && !command && !text);
}

/** Replaces parts of the square of an entry. */
export type LookOf = (
  node: string,
  index: number,
  entry: LogEntry | null,
) => Partial<Record<'value' | 'colour' | 'outline', string | undefined>>;

/** Characters of a key that fit into a square. Keys of one folder differ at their end. */
const keyLength = 11;

/** The name for the keys that belong to no single queue of BullMQ. */
const sharedByQueues = 'BullMQ';

function shortened(key: string): string {
  // These keys end with random ids.
  const queue = queueOfKey(key);
  if (queue) return `${queue.name.replace(/^bull:/, '')} job`;
  if (isQueueKey(key)) return sharedByQueues;
  if (isTopicKey(key)) return 'topic';
  const name = visible(key);
  return name.length > keyLength ? `…${name.slice(1 - keyLength)}` : name;
}

/** The kinds of entries whose names do not say enough. */
const verbs: Partial<Record<string, string>> = {
  touch: 'touch',
  acquire: 'lock',
  evict: 'lock',
  'set-lock-value': 'lock',
  release: 'release',
  'grant-lease': 'lease',
  'renew-lease': 'lease',
  'revoke-lease': 'revoke',
  'set-limit': 'limit',
  'remove-limit': 'no limit',
};

/** The node's description of an entry, for display. An application's label can be any text. */
export function descriptionOf({ text, subject }: LogEntry): string | null {
  return text && (subject?.kind === 'custom' ? oneLine(text) : visibleInQuotes(text));
}

/** What fits into the square of a command: its keys and value, or what it is about. */
export function summaryOf({ type, command, text, subject }: LogEntry): string {
  if (command) {
    const { operation, preview } = command;
    const key = shortened(command.key);
    if (operation !== 'set') return `−${key}`;
    return preview === null ? key : `${key}=${preview}`;
  }
  if (!subject) return text ?? type;
  const { kind } = subject;
  if (kind === 'custom') return oneLine(subject.names.join(', '));
  const all = kind === 'state' ? subject.names : [...new Set(subject.names.map(shortened))];
  const names = all.filter((name) => all.length === 1 || name !== sharedByQueues);
  // Each step of a job writes several keys of its queue.
  const more = subject.more && !(kind === 'txn' && subject.names.some(isQueueKey));
  return `${verbs[kind] ?? ''} ${names.join(', ')}${more ? ', …' : ''}`.trim() || kind;
}
