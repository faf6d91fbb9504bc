import { expect, onTestFinished, test, vi } from 'vitest';
import { RefusedCommandError } from '../errors.js';
import { inMemory } from '../placement/in-memory.js';
import { RaftNode } from './raft-node.js';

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
