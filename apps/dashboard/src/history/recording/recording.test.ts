import { gunzipSync, gzipSync } from 'node:zlib';
import { largestFolderText, prefixAdvice } from '@quorate/contract';
import { test as prop, runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { process, three } from '../../../test/fixtures.js';
import { heard } from '../../../test/heard.js';
import { now, observedHistory } from '../../../test/observed.js';
import { History } from '../history.js';
import type { HistoryRecord } from '../record.js';
import { restore } from './kept-record.js';
import { readRecording } from './read-recording.js';
import { RecordingProblem } from './recording-problem.js';
import { writeRecording } from './write-recording.js';

const whole = { from: now - 300_000, to: now + 300_000 };
const options = { span: whole, redacted: false, product: '0.1.0', madeAt: now };

function historyOf(records: readonly HistoryRecord[]): History {
  const history = new History();
  for (const record of records) history.take(record);
  return history;
}

async function packed(history: History, changes: Partial<typeof options> = {}): Promise<Blob> {
  return new Response(writeRecording(history, { ...options, ...changes })).blob();
}

/** All that a history contains besides views: keys are names of rows, no more. */
function kept(history: History): unknown {
  const events = history.events.between(-Infinity, Infinity);
  const nodes = [...history.nodes.values()].map(({ id, trace, traceGaps, metrics }) => {
    return { id, trace: trace.all(), gaps: traceGaps.all(), metrics: metrics.all() };
  });
  return {
    events: events.map((entry) => ({ ...entry, key: null })).sort(byNode(({ node }) => node)),
    nodes: nodes
      .filter(({ trace, gaps, metrics }) => trace.length + gaps.length + metrics.length > 0)
      .sort(byNode(({ id }) => id)),
  };
}

const byNode =
  <T>(nodeOf: (item: T) => string) =>
  (one: T, other: T) =>
    nodeOf(one).localeCompare(nodeOf(other));

prop.prop([heard, fc.array(fc.double({ min: now - 210_000, max: now, noNaN: true }))], {
  numRuns: runs(25),
})('a recording shows at any time what the page had shown', async (records, times) => {
  const history = historyOf(records);
  const { history: again, skipped } = await readRecording(await packed(history));
  expect(skipped).toBe(0);
  for (const t of [...times, now]) expect(again.viewAt(t)).toEqual(history.viewAt(t));
  expect(kept(again)).toEqual(kept(history));
  expect(again.clocks.known).toEqual(history.clocks.known);
});

test('a node whose frames were thinned out looks as live in a recording as on the page', async () => {
  const history = observedHistory();
  const { frame } = history.of('n1').frames.last!;
  history.take({ t: now, kind: 'frame', node: 'n1', frame, until: now + 9_000 });
  const { history: again } = await readRecording(await packed(history));
  expect(again.viewAt(now + 9_000).nodes[0]?.liveness).toBe('live');
});

prop.prop([
  heard,
  fc.double({ min: 0, max: 1, noNaN: true }),
  fc.double({ min: 0, max: 1, noNaN: true }),
])(
  'a part of it shows at any time in that part what the page had shown',
  async (records, begin, at) => {
    const history = historyOf(records);
    const span = { from: now - 200_000 * begin, to: now };
    const { header, history: again } = await readRecording(await packed(history, { span }));
    expect(header).toMatchObject(span);
    const t = span.from + (span.to - span.from) * at;
    expect(again.viewAt(t)).toEqual(history.viewAt(t));
  },
);

test('the output of the processes can be left out of a recording', async () => {
  const history = observedHistory({ n1: { process: process('n1', { log: ['secret'] }) } });
  const open = await packed(history);
  const redacted = await packed(history, { redacted: true });
  expect((await textOf(open)).includes('secret')).toBe(true);
  expect((await textOf(redacted)).includes('secret')).toBe(false);
  expect((await readRecording(redacted)).header.redacted).toBe(true);
});

test.each([
  '10:00:00.000 AUDIT n1  anyone at ::1: DELETE /kv?prefix=secret/: done',
  '{"time":"","level":"audit","node":"n1","text":"DELETE /kv?prefix=secret/","what":"secret…',
  `10:00:00.000 WARN  n1  the prefix 'a' secret/' is almost full. ${prefixAdvice('secret/')}`,
  `10:00:00.000 WARN  n1  the store is almost full. ${largestFolderText({ prefix: 'secret/', usedBytes: 1, keys: 1 })}`,
  `{"time":"","level":"warn","node":"n1","text":"the prefix 'secret…`,
  '{"time":"","level":"info","event":{"attributes":{"prefixLimits":"secret/"}}}',
])('a recording keeps other output, but not the prefix in %s', async (line) => {
  const other = "10:00:00.000 WARN  n1  n2's disk is slow";
  const history = observedHistory({ n1: { process: process('n1', { log: [line, other] }) } });
  const text = await textOf(await packed(history));
  expect(text).not.toContain('secret');
  expect(text).toContain(other);
});

test("a recording omits the prefixes of an embedded member's limits", async () => {
  const members = [{ id: 'embedded', role: 'voter', attributes: { prefixLimits: 'secret/' } }];
  const head = { seq: 1, at: 0, time: now, type: 'configuration-changed', text: '' };
  const event = { ...head, configuration: { index: 1, members, outgoing: null }, committed: true };
  const history = observedHistory();
  restore(history, { t: now, kind: 'event', node: 'n1', run: 'r', event });
  const text = await textOf(await packed(history));
  expect(text.match(/embedded|secret/g)).toEqual(['embedded']);
});

test('a recording contains the id of its cluster', async () => {
  const { header } = await readRecording(await packed(observedHistory()));
  expect(header).toMatchObject({ clusterId: 'c1', product: '0.1.0', madeAt: now });
});

test('unknown kinds of records are skipped and counted', async () => {
  const text = await textOf(await packed(observedHistory()));
  const { history, skipped } = await readRecording(
    fileOf(`${text}{"kind":"mood","t":1}\n{"kind":"mood","t":2}\n`),
  );
  expect(skipped).toBe(2);
  expect(history.viewAt(now).configuration.members).toEqual(three);
});

test('a file of a later version is refused', async () => {
  const text = await textOf(await packed(observedHistory()));
  const newer = fileOf(text.replace('"version":1', '"version":2'));
  await expect(faultOf(newer)).resolves.toEqual({ kind: 'newer', version: 2 });
});

test('a file that is not a recording is refused', async () => {
  await expect(faultOf(new Blob(['hello']))).resolves.toEqual({ kind: 'foreign' });
  await expect(faultOf(new Blob([]))).resolves.toEqual({ kind: 'foreign' });
  await expect(faultOf(fileOf(''))).resolves.toEqual({ kind: 'foreign' });
  await expect(faultOf(fileOf('{"format":"else"}\n'))).resolves.toEqual({ kind: 'foreign' });
});

test('a damaged line is refused with its position', async () => {
  const text = await textOf(await packed(observedHistory()));
  const [header, first] = text.split('\n');
  const byte = new TextEncoder().encode(`${header!}\n${first!}\n`).length;
  for (const line of [
    '{"kind":"frame","t":',
    '{"kind":"frame","t":1,"node":"n1"}',
    '{"kind":"supervisor","t":1,"link":"ajar"}',
    '{"kind":"event-gap","t":1,"node":"n1","missing":0}',
    '{"kind":"mood"}',
    '7',
  ]) {
    const file = fileOf(`${header!}\n${first!}\n${line}\n`);
    await expect(faultOf(file)).resolves.toEqual({ kind: 'damaged', line: 3, byte });
  }
});

test.each([{ from: whole.to + 1 }, { product: 1 }, { clocks: { offsets: { a: '1' }, runs: {} } }])(
  'a header with %j is rejected as corrupt',
  async (change) => {
    const header = JSON.parse(await textOf(await packed(new History()))) as object;
    const file = fileOf(`${JSON.stringify({ ...header, ...change })}\n`);
    await expect(faultOf(file)).resolves.toEqual({ kind: 'damaged', line: 1, byte: 0 });
  },
);

test('a truncated file is refused', async () => {
  const file = await packed(observedHistory());
  for (const part of [0.3, 0.6, 0.99]) {
    const fault = await faultOf(file.slice(0, Math.floor(file.size * part)));
    expect(fault.kind).toBe('damaged');
  }
});

async function textOf(file: Blob): Promise<string> {
  return gunzipSync(await file.arrayBuffer()).toString();
}

const fileOf = (text: string) => new Blob([gzipSync(text)]);

async function faultOf(file: Blob): Promise<RecordingProblem['fault']> {
  const problem: unknown = await readRecording(file).catch((error: unknown) => error);
  if (problem instanceof RecordingProblem) return problem.fault;
  throw new Error('it was opened');
}

test('a recording keeps an expired login', async () => {
  const closed = { t: now, link: 'closed', refusal: 'login' } as const;
  const history = historyOf([
    { kind: 'supervisor', ...closed },
    { kind: 'link', node: 'n1', problem: null, ...closed },
  ]);
  const text = gunzipSync(await (await packed(history)).arrayBuffer()).toString();
  expect(text.match(/closed|login/g)).toEqual(['closed', 'login', 'closed', 'login']);
});
