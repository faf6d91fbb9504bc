import type { Outcome } from '../../../history/flights/flight.js';
import { integer } from '../../../text/notation.js';
import { count } from '../../../text/phrases.js';

const outcomes: Record<Outcome, string> = {
  flying: 'in flight',
  arrived: 'arrived',
  lost: 'lost',
  unreported: 'arrival not reported',
};

export const inspectionWords = {
  outcomes,
  message: {
    gone: 'This message is no longer in the history of this page.',
    sent: 'Sent',
    received: 'Received',
    took: 'Latency',
    outcome: 'Result',
    lost: (side: 'out' | 'in', reason: string) =>
      `lost on the ${side === 'out' ? 'sender’s' : 'receiver’s'} side: ${reason}`,
    unwatched: 'not traced',
    answers: 'Answers',
    answer: 'Answer',
    entries: (from: number, to: number, bytes: number) =>
      `${integer(from)}…${integer(to)}, ${integer(bytes)} bytes`,
    fields: 'Fields',
    show: 'Go to this moment',
  },
  entry: {
    gone: (node: string, index: number) => `${node} has no entry ${integer(index)} in its log.`,
    title: (node: string, index: number) => `Entry ${integer(index)} of ${node}`,
    term: 'Term',
    state: 'State',
    type: 'Type',
    types: {
      command: 'command',
      'no-op': 'no-op',
      configuration: 'configuration',
      session: 'session',
    },
    operation: 'Operation',
    operations: { set: 'set', remove: 'remove', 'remove-prefix': 'remove prefix' },
    key: 'Key',
    value: 'Value',
    bytes: 'Bytes',
    binary: 'not text',
    reading: 'Reading the entry…',
    past: 'Go back to live to read its content.',
    times: 'When each node stored it',
    columns: {
      node: 'Node',
      appended: 'Appended',
      durable: 'On disk',
      committed: 'Committed',
      applied: 'Applied',
    },
    before: 'No times are known: the nodes stored it before this page was opened.',
    after: (ms: string) => `+${ms} ms`,
    timesFrom: 'Times count from the first append.',
  },
  link: {
    faults: 'Inject a fault…',
    quiet: 'No messages.',
    way: (from: string, to: string, rate: number) =>
      `${from} → ${to}: ${count(rate, 'message')} per second`,
  },
};
