import { test as prop } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { capacity, EventLog, type EventLogEntry } from './event-log.js';

const event = (seq: number, time = seq) => ({
  seq,
  at: seq,
  time,
  type: 'x',
  text: `event ${seq}`,
});
const batch = (seqs: number[], { run = 'a', dropped = 0 } = {}) => ({
  run,
  dropped,
  events: seqs.map((seq) => event(seq)),
});

/** `3` for an event, `-2` for a place where two are missing. */
const newestFirst = (log: EventLog) => log.between(-Infinity, Infinity).reverse();

function shape(entries: EventLogEntry[]): number[] {
  return entries.map((entry) => (entry.kind === 'event' ? entry.event.seq : -entry.missing));
}

test('events keep their order', () => {
  const log = new EventLog();
  log.of('n1').accept(batch([1, 2, 3]));
  expect(shape(newestFirst(log))).toEqual([3, 2, 1]);
});

test('a gap in the sequence is shown in its place, with its size', () => {
  const log = new EventLog();
  log.of('n1').accept(batch([1, 2]));
  log.of('n1').accept(batch([6, 7], { dropped: 3 }));
  expect(shape(newestFirst(log))).toEqual([7, 6, -3, 2, 1]);
});

test('events that a node had removed before the page connected are a gap', () => {
  const log = new EventLog();
  log.of('n1').accept(batch([40, 41], { dropped: 39 }));
  expect(shape(newestFirst(log))).toEqual([41, 40, -39]);
});

test('after a lost connection, the stream continues after the last event', () => {
  const log = new EventLog();
  expect(log.of('n1').cursor).toEqual({ run: null, seq: 0 });
  log.of('n1').accept(batch([1, 2]));
  expect(log.of('n1').cursor).toEqual({ run: 'a', seq: 2 });
  log.of('n1').accept(batch([3, 4]));
  expect(shape(newestFirst(log))).toEqual([4, 3, 2, 1]);
});

test('events from before a restart are kept, although their numbers start again', () => {
  const log = new EventLog();
  log.of('n1').accept(batch([1, 2, 3]));
  log.of('n1').accept({ run: 'b', dropped: 0, events: [event(1, 10), event(2, 11)] });
  expect(shape(newestFirst(log))).toEqual([2, 1, 3, 2, 1]);
  expect(log.of('n1').cursor).toEqual({ run: 'b', seq: 2 });
  expect(new Set(newestFirst(log).map(({ key }) => key)).size).toBe(5);
});

test('events of all nodes are sorted by time', () => {
  const log = new EventLog();
  log.of('n1').accept({ run: 'a', dropped: 0, events: [event(1, 10), event(2, 30)] });
  log.of('n2').accept({ run: 'b', dropped: 0, events: [event(1, 20), event(2, 40)] });
  expect(
    newestFirst(log)
      .slice(0, 3)
      .map(({ node, t }) => [node, t]),
  ).toEqual([
    ['n2', 40],
    ['n1', 30],
    ['n2', 20],
  ]);
});

test('a node keeps its newest five thousand entries, and never many more', () => {
  const log = new EventLog();
  log.of('n1').accept(batch(Array.from({ length: capacity + 10 }, (_, at) => at + 1)));
  for (let more = 0; more < 3; more++) {
    const first = capacity + 11 + more * 1_000;
    log.of('n1').accept(batch(Array.from({ length: 1_000 }, (_, at) => first + at)));
    const kept = shape(newestFirst(log));
    expect(kept[0]).toBe(first + 999);
    expect(kept.length).toBeGreaterThanOrEqual(capacity);
    expect(kept.length).toBeLessThanOrEqual(capacity * 1.25);
  }
});

prop.prop([
  fc.array(fc.array(fc.integer({ min: 1, max: 60 }), { maxLength: 8 }), { maxLength: 20 }),
])('however batches overlap, events stand once, in order, and gaps make up the rest', (batches) => {
  const log = new EventLog();
  for (const seqs of batches) {
    log.of('n1').accept(batch([...new Set(seqs)].sort((a, b) => a - b)));
  }
  const entries = shape(newestFirst(log)).reverse();
  const seqs = entries.filter((seq) => seq > 0);
  expect(seqs).toEqual([...new Set(seqs)].sort((a, b) => a - b));
  const missing = entries.filter((seq) => seq < 0).reduce((sum, gap) => sum - gap, 0);
  if (seqs.length > 0) {
    expect((seqs.at(-1) ?? 0) - (seqs[0] ?? 0) + 1).toBe(seqs.length + missing);
  }
});

test('hours of repeated pre-votes do not push out the events before them', () => {
  const log = new EventLog();
  const repeats = Array.from({ length: 2 * capacity }, (_, at) => ({
    ...event(at + 2, at * 1_000),
    type: 'election-timeout',
  }));
  log.of('n1').accept({ run: 'a', dropped: 0, events: [event(1, 0), ...repeats] });
  const kept = shape(newestFirst(log));
  expect([kept[0], kept.at(-1)]).toEqual([2 * capacity + 1, 1]);
});

test('sessions and snapshots do not push out the events before them', () => {
  const log = new EventLog();
  const routine = Array.from({ length: 3 * capacity }, (_, at) => ({
    ...event(at + 2),
    type: at % 2 === 0 ? 'session-opened' : 'snapshot-taken',
  }));
  log.of('n1').accept({ run: 'a', dropped: 0, events: [event(1), ...routine] });
  const kept = shape(newestFirst(log));
  expect([kept[0], kept.at(-1)]).toEqual([3 * capacity + 1, 1]);
});

test('events that are missing within the first batch are no gap before it', () => {
  const log = new EventLog();
  log.of('n1').accept(batch([1, 9], { dropped: 7 }));
  expect(shape(newestFirst(log))).toEqual([9, -7, 1]);
});
