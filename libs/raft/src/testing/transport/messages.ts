import { EntryBatch } from '../../core/entry-batch.js';
import type { AppendRequest, Message, ProposeRequest } from '../../core/message.js';
import { isBytes } from '../../type-of.js';
import { metaAt } from '../snapshot-store-suite.js';
import { everyByte, highIndex } from '../suite.js';

export const heartbeat: Message = {
  type: 'heartbeat',
  term: 3,
  session: 1,
  commit: 7,
  readPosition: 2,
  sentAt: 5,
  echo: 6,
  known: 7,
  quorumAgeMs: 8,
};

export const response: Message = {
  type: 'heartbeat-response',
  term: 3,
  session: 1,
  readPosition: 2,
  sentAt: 5,
  holdMs: 500,
  clock: 6,
};

const snapshot = { ...metaAt(highIndex), id: 's1', bytes: everyByte.length };
export const otherRequests: readonly Message[] = [
  { type: 'timeout-now', term: 3, lastIndex: highIndex },
  { type: 'vote-request', term: 3, preVote: true, transfer: false, lastIndex: 9, lastTerm: 2 },
  { type: 'snapshot-request', term: 3, session: 1, snapshot, offset: 0, data: everyByte },
  { type: 'read-request', term: 3, id: 2 ** 40 },
];

export function append(from: number, count: number): AppendRequest {
  const entries = Array.from({ length: count }, (_, at) => ({
    index: from + at,
    term: 2,
    type: 'command' as const,
    data: Buffer.alloc(100, at),
  }));
  return {
    type: 'append-request',
    term: 3,
    session: 1,
    prevIndex: from - 1,
    prevTerm: 2,
    entries: EntryBatch.of(entries),
    commit: 0,
  };
}

export function proposal(id: number): ProposeRequest {
  return {
    type: 'propose-request',
    term: 3,
    id,
    commands: [{ type: 'command', data: Buffer.from(`command ${id}`) }],
  };
}

/** Text that is equal for equal messages, whatever type of byte array holds the data. */
export function inText(message: Message): string {
  return JSON.stringify(message, function (this: Record<string, unknown>, name, value: unknown) {
    const held = this[name];
    return isBytes(held) ? Buffer.from(held).toString('hex') : value;
  });
}
