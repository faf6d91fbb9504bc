import type { LoggedEntry } from '@quorate/raft';
import { expect, it } from 'vitest';
import { encodeCommand, type KvCommand } from '@quorate/kv';
import { logEntry } from './log-page.js';

const none = { index: 4, term: 2, bytes: 9, command: null, configuration: null } as const;

function commandEntry(command: Uint8Array): LoggedEntry {
  return { ...none, type: 'command', command };
}

it('a command has its operation, its key and the beginning of its value', () => {
  const set = encodeCommand({ type: 'set', key: 'a', value: Buffer.from('text') });
  expect(logEntry(commandEntry(set))).toEqual({
    index: 4,
    term: 2,
    type: 'command',
    bytes: 9,
    command: { operation: 'set', key: 'a', preview: 'text' },
    text: null,
  });
  const remove = encodeCommand({ type: 'remove-prefix', prefix: 'b/', limit: 10 });
  const removed = { operation: 'remove-prefix', key: 'b/', preview: null };
  expect(logEntry(commandEntry(remove)).command).toEqual(removed);
});

it('a batch has no effects when the node has forgotten some of them', () => {
  const remove = encodeCommand({ type: 'remove', key: 'a' });
  const batch = { ...none, type: 'session', commands: [remove, remove] } as const;
  expect(logEntry(batch, undefined, [{ changed: true }])).not.toHaveProperty('effects');
});

it.each([
  ['text that is cut within a character', Buffer.from(`a${'€'.repeat(100)}`), `a${'€'.repeat(79)}`],
  ['not text', Buffer.of(0xff, 0xfe), null],
  ['empty', new Uint8Array(0), ''],
])('the preview of a value that is %s', (_what, value, preview) => {
  const set = encodeCommand({ type: 'set', key: 'a', value });
  expect(logEntry(commandEntry(set)).command?.preview).toBe(preview);
});

it('a configuration has a description, and an unreadable command has no details', () => {
  const member = { address: '', incarnation: '', promote: false, attributes: {} };
  const members = [{ ...member, id: 'n1', role: 'voter' } as const];
  const configuration = { members, outgoing: null };
  expect(logEntry({ ...none, type: 'configuration', configuration }).text).toBe('voter n1');
  expect(logEntry(commandEntry(Buffer.of(9))).command).toBeNull();
  expect(logEntry({ ...none, type: 'noop' }).type).toBe('no-op');
});

it.each<[string, KvCommand]>([
  [
    "expires after 5 ms, only while token 3 holds the lock 'job'",
    { type: 'set', key: 'a', value: Buffer.of(), ttlMs: 5, fence: { lock: 'job', token: 3 } },
  ],
  [
    "transaction: increment 'a'",
    { type: 'txn', checks: [], success: [{ type: 'increment', key: 'a', by: 1 }], failure: [] },
  ],
  ['renew lease 7', { type: 'renew-lease', lease: 7 }],
  ["release the lock 'job' with lease 7", { type: 'release', name: 'job', lease: 7, request: 1 }],
])('a command is described as: %s', (text, command) => {
  expect(logEntry(commandEntry(encodeCommand(command))).text).toBe(text);
});

it('an entry with a list names its first keys', () => {
  const remove = (key: string) => ({ type: 'remove', key }) as const;
  const txn: KvCommand = { type: 'txn', checks: [], success: [remove('b')], failure: [] };
  const commands = [remove('a'), txn, ...['c', 'd', 'e'].map(remove)].map((one) =>
    encodeCommand(one, true),
  );
  expect(logEntry({ ...none, type: 'session', commands }).text).toBe(
    "batch: remove 'a', transaction (remove 'b'), remove 'c' and 2 more",
  );
});

it('an entry without a single write has its kind and its first names as fields', () => {
  const remove = (key: string) => ({ type: 'remove', key }) as const;
  const txn = (...keys: string[]): KvCommand => ({
    type: 'txn',
    checks: [],
    success: keys.map(remove),
    failure: [],
  });
  const commands = [remove('a'), txn('a', "b', "), remove('a'), remove('c')];
  const entries: LoggedEntry[] = [
    { ...none, type: 'session', commands: commands.map((one) => encodeCommand(one, true)) },
    commandEntry(encodeCommand(txn('a', 'b', 'c', 'd'))),
    commandEntry(encodeCommand({ type: 'release', name: 'job', lease: 7, request: 1 })),
    commandEntry(encodeCommand({ type: 'renew-lease', lease: 7 })),
  ];
  expect(entries.map((entry) => logEntry(entry).subject)).toEqual([
    { kind: 'batch', names: ['a', "b', "], more: true },
    { kind: 'txn', names: ['a', 'b', 'c'], more: true },
    { kind: 'release', names: ['job'], more: false },
    { kind: 'renew-lease', names: [], more: false },
  ]);
  const ofState = logEntry(commandEntry(Buffer.of(9)), () => 'stock: add, take');
  expect(ofState.subject).toEqual({
    kind: 'state',
    names: ['add, take'],
    more: false,
    state: 'stock',
  });
});
