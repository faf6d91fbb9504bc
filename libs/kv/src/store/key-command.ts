import type { Fence } from '@quorate/contract';
import type { CommandReader, CommandWriter } from './command-bytes.js';
import type { Check, Condition, JsonCommand, Operation, Tags } from './json-command.js';

// Version 5 of the commands. A write is an operation, its condition and its fence. A transaction is its kind, and three
// lists with a length u16: checks, and the operations of both branches. The position of a kind below is its u8.

const kinds = ['txn', 'get', 'set', 'touch', 'remove', 'increment'] as const;
const checkKinds = ['index', 'exists', 'value', 'at-least', 'fence'] as const;
const conditionKinds = ['none', 'index', 'tags'] as const;
const tagKinds = ['none', '*', 'list'] as const;
const booleans = [false, true] as const;

/** A command that names all keys that it reads or writes. */
export type KeyCommand = Extract<JsonCommand, { type: 'set' | 'touch' | 'remove' | 'txn' }>;

export function isKeyCommand(command: JsonCommand): command is KeyCommand {
  const { type } = command;
  return type === 'set' || type === 'touch' || type === 'remove' || type === 'txn';
}

/** May name a key several times. */
export function keysOf(command: KeyCommand): string[] {
  if (command.type !== 'txn') return [command.key];
  const parts = [...command.checks, ...command.success, ...command.failure];
  return parts.filter((part) => 'key' in part).map(({ key }) => key);
}

export function writeKeyCommand(to: CommandWriter, command: KeyCommand): void {
  if (command.type === 'txn') {
    to.u8(kinds.indexOf('txn'));
    writeList(to, command.checks, writeCheck);
    writeList(to, command.success, writeOperation);
    writeList(to, command.failure, writeOperation);
    return;
  }
  writeOperation(to, command);
  writeCondition(to, command.condition);
  to.positive(command.fence?.token);
  if (command.fence !== undefined) to.text(command.fence.lock);
}

export function readKeyCommand(from: CommandReader): KeyCommand {
  const type = from.oneOf(kinds);
  if (type === 'txn') {
    const checks = readList(from, readCheck);
    const success = readList(from, readOperation);
    return { type, checks, success, failure: readList(from, readOperation) };
  }
  const write = readOperation(from, type);
  if (write.type === 'get' || write.type === 'increment') return from.invalid();
  return Object.assign(write, { condition: readCondition(from), fence: readFence(from) });
}

function writeOperation(to: CommandWriter, operation: Operation): void {
  to.u8(kinds.indexOf(operation.type));
  to.text(operation.key);
  if (operation.type === 'get' || operation.type === 'remove') return;
  to.positive(operation.ttlMs);
  to.positive(operation.lease);
  if (operation.type === 'increment') to.integer(operation.by);
  if (operation.type !== 'set') return;
  to.u8(Number(operation.keepTtl === true));
  to.bytes(operation.value);
}

function readOperation(from: CommandReader, type = from.oneOf(kinds)): Operation {
  if (type === 'txn') return from.invalid();
  const key = from.text();
  if (type === 'get' || type === 'remove') return { type, key };
  const ttlMs = from.u48() || undefined;
  const lease = from.u48() || undefined;
  if (type === 'touch') return { type, key, ttlMs, lease };
  if (type === 'increment') return { type, key, ttlMs, lease, by: from.integer() };
  const keepTtl = from.oneOf(booleans) || undefined;
  return { type, key, ttlMs, lease, keepTtl, value: from.bytes() };
}

function writeCheck(to: CommandWriter, check: Check): void {
  to.u8(checkKinds.indexOf(check.type));
  to.text(check.type === 'fence' ? check.lock : check.key);
  switch (check.type) {
    case 'index':
      return to.positive(check.index);
    case 'exists':
      return to.u8(Number(check.exists));
    case 'value':
      return to.bytes(check.value);
    case 'at-least':
      return to.integer(check.atLeast);
    case 'fence':
      return to.positive(check.token);
  }
}

function readCheck(from: CommandReader): Check {
  const type = from.oneOf(checkKinds);
  const key = from.text();
  switch (type) {
    case 'index':
      return { type, key, index: from.positive() };
    case 'exists':
      return { type, key, exists: from.oneOf(booleans) };
    case 'value':
      return { type, key, value: from.bytes() };
    case 'at-least':
      return { type, key, atLeast: from.integer() };
    case 'fence':
      return { type, lock: key, token: from.positive() };
  }
}

function writeCondition(to: CommandWriter, condition: Condition | undefined): void {
  if (condition === undefined) to.u8(conditionKinds.indexOf('none'));
  else if ('index' in condition) {
    to.u8(conditionKinds.indexOf('index'));
    to.positive(condition.index ?? undefined);
  } else {
    to.u8(conditionKinds.indexOf('tags'));
    writeTags(to, condition.match);
    writeTags(to, condition.noneMatch);
  }
}

function readCondition(from: CommandReader): Condition | undefined {
  const kind = from.oneOf(conditionKinds);
  if (kind === 'none') return undefined;
  if (kind === 'index') return { index: from.u48() || null };
  return { match: readTags(from), noneMatch: readTags(from) };
}

function writeTags(to: CommandWriter, tags: Tags | undefined): void {
  to.u8(tagKinds.indexOf(Array.isArray(tags) ? 'list' : (tags ?? 'none')));
  if (Array.isArray(tags)) writeList(to, tags, (_, index) => to.positive(index));
}

function readTags(from: CommandReader): Tags | undefined {
  const kind = from.oneOf(tagKinds);
  if (kind === 'list') return readList(from, () => from.positive());
  return kind === '*' ? kind : undefined;
}

function readFence(from: CommandReader): Fence | undefined {
  const token = from.u48();
  return token === 0 ? undefined : { lock: from.text(), token };
}

function writeList<Item>(
  to: CommandWriter,
  items: readonly Item[],
  write: (to: CommandWriter, item: Item) => void,
): void {
  to.u16(items.length);
  for (const item of items) write(to, item);
}

function readList<Item>(from: CommandReader, read: (from: CommandReader) => Item): Item[] {
  const items: Item[] = [];
  for (let left = from.u16(); left > 0; left--) items.push(read(from));
  return items;
}
