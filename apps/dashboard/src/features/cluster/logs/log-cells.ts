import type { LogEntry } from '@quorate/contract';
import { beginsTerm, type NodeLog, termAt } from '../../../history/logs/node-log.js';

/** A `conflicting` entry differs from the leader's, and will be removed. No node has an `unwritten` one. */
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
 * @param end the last index that any node has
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

export const markSigns = { configuration: '⚙', joint: '⚙⚙', 'no-op': '∅', session: '◷' };

/** The kind of an entry that is no command. */
export type EntryMark = keyof typeof markSigns | null;

/** @param content null if the entry has not been read */
export function markOf(log: NodeLog, index: number, content: LogEntry | null = null): EntryMark {
  const type = log.configurations.get(index) ?? content?.type;
  if (index > log.last || type === 'command') return null;
  // A write in a session, or with an idempotency key, is a command too.
  if (type === 'session' && (content?.command ?? content?.text)) return null;
  return type ?? (beginsTerm(log, index) ? 'no-op' : null);
}

/** The actions in an entry of a named state; null for other entries. A node describes it as `stock: reserve`. */
export function actionsOf(text: string | null): string | null {
  return /^(?!transaction:)[\w.-]+: (.*)/.exec(text ?? '')?.[1] ?? null;
}

/** What fits into the square of a command: its value, or what it is about. */
export function summaryOf({ type, command, text }: LogEntry): string {
  if (command) {
    return command.operation === 'set' ? (command.preview ?? command.key) : `−${command.key}`;
  }
  if (text?.startsWith('transaction')) return 'txn';
  return actionsOf(text) ?? /release|lock|lease/.exec(text ?? '')?.[0] ?? type;
}
