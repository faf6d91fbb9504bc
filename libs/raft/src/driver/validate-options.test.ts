import { expect, onTestFinished, test, vi } from 'vitest';
import { RefusedCommandError } from '../errors.js';
import { inMemory } from '../node/in-memory.js';
import { RaftNode } from '../node/raft-node.js';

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
