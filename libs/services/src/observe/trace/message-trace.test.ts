import type { TraceRecord } from '@quorate/contract';
import type { AppendRequest, Message, MessageType, Received } from '@quorate/raft';
import { beforeEach, expect, it } from 'vitest';
import { MessageTrace } from './message-trace.js';

let records: TraceRecord[];
let trace: MessageTrace;
let commit: number;
let sent: Partial<Record<MessageType, number>>;

beforeEach(() => {
  records = [];
  commit = 4;
  sent = {};
  const node = {
    get marks() {
      return { last: 9, lastTerm: 3, durable: 9, commit, applied: 4 };
    },
    traffic: new Map([['n2', { sent, received: {} }]]),
  };
  trace = new MessageTrace(node, (record) => records.push(record));
});

const bytes = (length: number) => new Uint8Array(length);
const append: AppendRequest = {
  type: 'append-request',
  term: 3,
  session: 1,
  prevIndex: 4,
  prevTerm: 2,
  entries: [
    { index: 5, term: 2, type: 'command', data: bytes(10) },
    { index: 6, term: 3, type: 'command', data: bytes(20) },
  ],
  commit: 4,
};
const proposal: Message = {
  type: 'propose-request',
  term: 3,
  id: 9,
  commands: [{ type: 'command', data: bytes(6) }],
};
const placed = {
  type: 'propose-response',
  term: 3,
  id: 9,
  refusal: null,
  index: 6,
  entryTerm: 3,
} as const satisfies Message;

function from(peer: string, message: Message, traceId?: number): Received {
  return { from: peer, incarnation: 'i', clusterId: 'c', protocol: 3, message, traceId };
}

/** Sends more messages than are recorded individually, and removes their records. */
function exceedLimit(): void {
  for (let at = 0; at < 200; at++) trace.sent('n2', { ...append, entries: [] });
  records = [];
}

it('the record of a sent message has its trace id, and a summary of its data', () => {
  const id = trace.sent('n2', append);
  expect(records).toMatchObject([
    {
      kind: 'sent',
      id,
      to: 'n2',
      message: {
        type: 'append-request',
        prevIndex: 4,
        entries: { from: 5, to: 6, bytes: 30, terms: [2, 3] },
      },
    },
  ]);
  trace.sent('n2', proposal);
  expect(records[1]).toMatchObject({ message: { commands: 1, bytes: 6 } });
});

it('the records of a membership change and of a snapshot chunk have a summary', () => {
  const change = { changes: [{ type: 'remove', id: 'n3' }], expectedIndex: null } as const;
  trace.received(from('n2', { type: 'membership-request', term: 3, id: 1, change }));
  const configuration = { index: 1, members: [], outgoing: null };
  const snapshot = { index: 40, term: 2, configuration, id: 's', bytes: 900 };
  const piece = { type: 'snapshot-request', term: 3, session: 1, snapshot, offset: 0 } as const;
  trace.received(from('n2', { ...piece, data: bytes(300) }));
  expect(records).toMatchObject([
    { message: { changes: 'remove n3' } },
    { message: { index: 40, bytes: 900, piece: 300, offset: 0 } },
  ]);
});

it('messages without a record are counted, and the counts are recorded at intervals', () => {
  sent['append-request'] = 1000;
  trace.begin();
  for (let at = 0; at < 200; at++) trace.sent('n2', { ...append, entries: [] });
  sent['append-request'] += 200;
  const individual = records.length;
  trace.recordCounts();
  trace.recordCounts();
  expect(records.slice(individual)).toMatchObject([
    {
      kind: 'counted',
      messages: [{ peer: 'n2', direction: 'out', type: 'append-request', count: 200 - individual }],
    },
  ]);
});

it('all messages of a traced write are recorded, at the node that received it and at the leader', () => {
  exceedLimit();
  const end = trace.traceWrite();
  expect(trace.sent('n2', append)).toBeDefined();
  end();
  exceedLimit();
  expect(trace.sent('n2', append)).toBeUndefined();
  trace.received(from('n3', proposal, 7));
  trace.sent('n3', placed);
  expect(trace.sent('n2', append)).toBeDefined();
});

it('the trace needs no requests for a while after the limit, unless a traced write is in progress', () => {
  expect(trace.restsUntil).toBe(0);
  exceedLimit();
  expect(trace.restsUntil).toBeGreaterThan(performance.now());
  const end = trace.traceWrite();
  exceedLimit();
  expect(trace.restsUntil).toBe(0);
  end();
  trace.received(from('n3', proposal, 7));
  trace.sent('n3', placed);
  exceedLimit();
  expect(trace.restsUntil).toBe(0);
  commit = placed.index;
  exceedLimit();
  expect(trace.restsUntil).toBeGreaterThan(performance.now());
});

it('a lost message is recorded if it was received, or if it was sent with a trace id', () => {
  const lost = { peer: 'n2', message: append, reason: 'cut by ann' };
  trace.lost({ ...lost, direction: 'out', traceId: 5 });
  trace.lost({ ...lost, direction: 'out', traceId: undefined });
  trace.lost({ ...lost, direction: 'in', traceId: undefined });
  expect(records).toMatchObject([
    { kind: 'lost', id: 5, peer: 'n2', direction: 'out', reason: 'cut by ann' },
    { kind: 'lost', id: null, peer: 'n2', direction: 'in' },
  ]);
});
