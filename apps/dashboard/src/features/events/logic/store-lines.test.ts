import type { StoreEffect } from '@quorate/contract';
import { expect, test } from 'vitest';
import { Recorded } from '../../../../test/recorded.js';
import { readRecording } from '../../../history/recording/read-recording.js';
import { writeRecording } from '../../../history/recording/write-recording.js';
import { storeLines } from './store-lines.js';

const names = (...first: string[]) => ({ first, more: 0 });
const set = (key: string): StoreEffect => ({ type: 'set', names: names(key) });
const lock = (value: string, lease: number): StoreEffect => ({
  type: 'lock',
  names: names('jobs'),
  holder: { lease, value },
});
const span = { from: 0, to: Number.MAX_SAFE_INTEGER };

/** n1 leads. It and n2 apply one entry with an effect at each step. */
function recorded(effects: StoreEffect[], stepMs: number) {
  const record = new Recorded(['n1', 'n2'], 100_000);
  for (const [at, effect] of effects.entries()) {
    const indexes = { last: 9, durable: 9, commit: 9, applied: 9 };
    for (const node of ['n1', 'n2']) {
      record.trace(node, at * stepMs - 90_000, { kind: 'mark', ...indexes, effects: [effect] });
    }
  }
  return record.history;
}

const sentences = (effects: StoreEffect[], stepMs = 3_000) =>
  storeLines(recorded(effects, stepMs), Infinity)
    .sort((one, other) => one.t - other.t)
    .map(({ text }) => text);

test('the feed names keys, each new holder of a lock, and what has ended with a lease', () => {
  const ended = { names: names('4'), keys: names('a', 'b'), locks: names('jobs') };
  const handovers = [lock('ann', 4), lock('bob', 5), lock('ann', 4)];
  expect(sentences([set('a'), ...handovers, { type: 'lease-expired', ...ended }])).toEqual([
    'Key “a” was written',
    'Lock “jobs” was acquired by “ann” with lease 4',
    'Lock “jobs” was acquired by “bob” with lease 5',
    'Lock “jobs” was acquired by “ann” with lease 4',
    'Lease 4 expired, along with keys “a” and “b” and lock “jobs”',
  ]);
});

test('a burst of writes takes one line, and pushes out no lock', () => {
  const writes = Array.from({ length: 900 }, (_, at) => set(`k${at}`));
  expect(sentences([lock('', 4), ...writes], 20)).toEqual([
    'Lock “jobs” was acquired by lease 4',
    'Keys “k0”, “k1”, “k2” and others were written',
  ]);
});

test('the feed names the actions of typed states', () => {
  const indexes = { last: 9, durable: 9, commit: 9, applied: 9 };
  const { history } = new Recorded()
    .trace('n1', 0, { kind: 'mark', ...indexes, actions: names('stock.take') })
    .trace('n1', 10, { kind: 'mark', ...indexes, actions: names('stock.add') });
  expect(storeLines(history, Infinity)).toMatchObject([
    { text: 'Actions “stock.take” and “stock.add” ran' },
  ]);
});

test('the feed names the labels of commands, and shortens a long one', () => {
  const mark = { kind: 'mark', last: 9, durable: 9, commit: 9, applied: 9 } as const;
  const { history } = new Recorded()
    .trace('n1', 0, { ...mark, labels: names('seat 1') })
    .trace('n1', 10, { ...mark, labels: names('x'.repeat(240)) });
  expect(storeLines(history, Infinity)).toMatchObject([
    { text: `Commands “seat 1” and “${'x'.repeat(48)}…” were committed` },
  ]);
});

test('a recording holds none of the keys that the feed names', async () => {
  const options = { span, redacted: false, product: '0.1.0', madeAt: 0 };
  const file = await new Response(writeRecording(recorded([set('secret')], 1), options)).blob();
  const marks = (await readRecording(file)).history.of('n1').trace.all();
  expect(marks).toHaveLength(1);
  expect(JSON.stringify(marks)).not.toContain('secret');
});
