import { inMemory, RaftNode, type RaftExtensions } from '@quorate/raft';
import { expect, it, onTestFinished } from 'vitest';
import { TraceService } from '../trace/trace-service.js';
import { CustomLog } from './custom-log.js';

async function open(extensions?: RaftExtensions) {
  const node = await RaftNode.open({ ...inMemory(), stateMachine: { apply: () => null } });
  onTestFinished(() => node.close());
  const log = new CustomLog(node, extensions);
  const propose = async (command: string | number[]) =>
    (await node.propose(Buffer.from(command))).index;
  const entryOf = async (command: string | number[]) =>
    log.page({ from: await propose(command), limit: 1 }).entries[0];
  return { node, log, propose, entryOf };
}

const seat = { describeCommand: (data: Uint8Array) => `seat ${String(data)}` };

it("a command's entry has the state machine's label, and a configuration its members", async () => {
  const { log, entryOf } = await open(seat);
  expect(await entryOf('12')).toMatchObject({
    command: null,
    text: 'seat 12',
    subject: { kind: 'custom', names: ['seat 12'] },
  });
  const [first] = log.page({ from: 1 }).entries;
  expect(first).toMatchObject({
    type: 'configuration',
    text: expect.stringContaining('n1') as string,
  });
});

it.each<[string, (() => unknown) | undefined]>([
  ['is missing', undefined],
  ['throws', () => JSON.parse('{') as unknown],
  ['returns null', () => null],
  ['returns an object', () => ({ seat: 1 })],
  ['returns a promise that rejects', () => Promise.reject(new Error('late'))],
])(
  'if describeCommand %s, text is shown as it is, and other bytes by their size',
  async (_, describe) => {
    const { entryOf } = await open({ describeCommand: describe } as RaftExtensions);
    expect((await entryOf('{"seat":\n1}'))?.text).toBe('{"seat":\n1}');
    expect((await entryOf([5, 0]))?.text).toBe('2 bytes');
    expect((await entryOf([0xff]))?.text).toBe('1 byte');
  },
);

it('describeCommand gets at most a MiB for one page, and the other commands get the default label', async () => {
  const { log, propose } = await open({ describeCommand: () => 'import' });
  const from = await propose('\0'.repeat(600_000));
  await propose('\0'.repeat(600_000));
  await propose('small');
  const labels = log.page({ from }).entries.map(({ text }) => text);
  expect(labels).toEqual(['import', expect.stringMatching(/ KiB$/), 'import']);
});

it('a long label is cut after 240 characters', async () => {
  const { entryOf } = await open({ describeCommand: () => 'x'.repeat(100_000) });
  expect((await entryOf('a'))?.text).toBe(`${'x'.repeat(240)}…`);
});

it('a describeCommand that changes its argument does not change the log', async () => {
  const { entryOf, node } = await open({ describeCommand: (data) => String(data.reverse()) });
  const entry = await entryOf([1, 2]);
  expect([...node.log.entries(entry!.index, 1)[0]!.command!]).toEqual([1, 2]);
});

it('the trace has the label of each command that is applied while it is read, once', async () => {
  const { node, log, propose } = await open(seat);
  const trace = new TraceService(node, 'run', { labels: (first, last) => log.labels(first, last) });
  await propose('1');
  const reader = trace.open();
  await propose('2');
  await propose('3');
  const records = reader.next(500)?.records ?? [];
  const labels = records.flatMap((record) =>
    record.kind === 'mark' ? (record.labels?.first ?? []) : [],
  );
  expect(labels).toEqual(['seat 2', 'seat 3']);
});

it('a sample of many commands names three, and counts the others', async () => {
  const { log, propose } = await open(seat);
  const indexes = await Promise.all(['1', '2', '3', '4', '5'].map(propose));
  expect(log.labels(indexes[0]!, indexes[4]!)).toEqual({
    first: ['seat 1', 'seat 2', 'seat 3'],
    more: 2,
  });
});
