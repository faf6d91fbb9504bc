import { expect, onTestFinished, test, vi } from 'vitest';
import { RefusedCommandError } from '../errors.js';
import { inMemory } from '../placement/in-memory.js';
import { RaftNode } from '../node/raft-node.js';
import { Deadlines } from '../replica/time/deadlines.js';

const command = Uint8Array.of(1);

async function open<Result>(apply: () => Result, more: object = {}) {
  const restore = () => ({ write: vi.fn(), finish: vi.fn() });
  const node = await RaftNode.open({
    ...inMemory(),
    stateMachine: { apply, snapshot: () => [], restore },
    ...more,
  });
  onTestFinished(() => node.close());
  return node;
}

test('an async apply and misspelt options each get one warning, and the node continues', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const node = await open(() => Promise.resolve(1), { failedCommand: 'reject' });
  const options = { idempotencyKey: 'k', forward: true };
  await node.propose(command, options);
  await node.propose(command, options);
  expect(warn.mock.calls.map(([message]) => message)).toEqual([
    'A node has no option failedCommand, and ignores it. Did you mean failedCommands?',
    'propose has no option idempotencyKey, and ignores it. Did you mean key?',
    expect.stringContaining('apply is async'),
  ]);
});

test('deadlines outside of raftExtensions get a warning, and a mere method `expired` does not', async () => {
  const warn = vi.spyOn(process, 'emitWarning').mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const openWith = (members: object) =>
    open(vi.fn(), { snapshots: undefined, stateMachine: { apply: vi.fn(), ...members } });
  const timed = { deadlines: new Deadlines(), expired: vi.fn() };
  await openWith({ expired: vi.fn() });
  await openWith({ ...timed, raftExtensions: timed });
  expect(warn).not.toHaveBeenCalled();
  await openWith(timed);
  expect(warn.mock.lastCall?.[0]).toContain('has deadlines and expired, but its raftExtensions');
});

test('a kept result that JSON cannot hold fails the snapshot with the remedy', async () => {
  const node = await open(() => 1n);
  await node.propose(command, { key: 'k' });
  await expect(node.snapshot()).rejects.toThrow('option results');
});

test('a snapshot and a bootstrap that end before their disk write have an unknown outcome', async () => {
  const options = { signal: AbortSignal.abort() };
  const node = await open(vi.fn(), { initialMembers: [] });
  await node.bootstrap();
  await expect(node.snapshot(options)).rejects.toMatchObject({ outcome: 'unknown' });

  const { log } = inMemory();
  vi.spyOn(log, 'adopt').mockReturnValue(new Promise(vi.fn()));
  const blank = await open(vi.fn(), { initialMembers: [], log });
  await expect(blank.bootstrap({ timeoutMs: 1 })).rejects.toMatchObject({ outcome: 'unknown' });
});

class Item {
  n = 0;
}

test.each([
  ['a flat object', { n: 0 }],
  ['a nested object', { n: 0, tags: new Set() }],
  ['an instance of a class', new Item()],
])('a kept result that is %s of the state does not change with it', async (_, item) => {
  const node = await open(() => (item.n++, item));
  expect((await node.propose(command, { key: 'k' })).result).toStrictEqual(item);
  await node.propose(command);
  expect((await node.propose(command, { key: 'k' })).result.n).toBe(1);
});

test('RefusedCommandError refuses one command, and any other error stops the node', async () => {
  let error = new RefusedCommandError('sold out');
  const node = await open(() => {
    throw error;
  });
  await expect(node.propose(command)).rejects.toMatchObject({
    code: 'command-failed',
    outcome: 'not-applied',
    cause: { name: 'RefusedCommandError', message: 'sold out' },
  });
  error = new Error('database is locked');
  const ends = await Promise.allSettled([node.propose(command), node.closed]);
  expect(ends[1]).toMatchObject({ reason: { code: 'stopped' } });
});
