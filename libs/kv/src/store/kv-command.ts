import { CannotApplyError } from '@quorate/raft';
import { isUtf8 } from '../platform.js';
import { type Check, JsonCommand, type Operation } from './json-command.js';

/** A change to the store, as it is written to the Raft log. */
export type KvCommand = JsonCommand;
export type CommandOf<Type extends KvCommand['type']> = Extract<KvCommand, { type: Type }>;

/** The feature of the cluster that commands of version 3 need: transactions, expiry, leases and locks. */
export const coordination = 'coordination';

/** The feature that commands of version 4 need: `touch`, `keepTtl`, and conditions on several tags or on a number. */
export const keyUpdates = 'key-updates';

/** A command in the log that this program cannot decode. A newer version may be able to. */
export class KvCommandError extends CannotApplyError {
  constructor(message: string) {
    super(message);
    this.name = 'KvCommandError';
  }
}

/**
 * The first byte of a command is its version. Every command is written in the oldest one that can express it. So members
 * with an older program can read it, and a repeated command has the same bytes.
 */
const PLAIN = 1;
/** Has an additional number (u48) after the header: the index of the condition, 0 for none, or the limit. */
const NUMBERED = 2;
/** The rest is the JSON of a `JsonCommand`. */
const IN_JSON = 3;
/** The same, with a part that came with the feature `key-updates`. */
const WITH_KEY_UPDATES = 4;
const HEADER_BYTES = 4;
const NUMBER_BYTES = 6;

const SET = 1;
const REMOVE = 2;
const REMOVE_PREFIX = 3;

const noValue = new Uint8Array(0);

/** The fields of an encoded command. */
interface Parts {
  readonly operation: number;
  readonly key: string;
  /** null if version 1 can express the command. */
  readonly number: number | null;
  readonly value: Uint8Array;
}

/**
 * Versions 1 and 2 are: version u8, operation u8, length of the key u16, in version 2 a number u48, key in UTF-8,
 * value. Integers are little-endian.
 */
export function encodeCommand(command: KvCommand): Uint8Array {
  const parts = partsOf(command);
  if (parts === null) {
    const version = hasKeyUpdates(command) ? WITH_KEY_UPDATES : IN_JSON;
    // This also checks the command, so that the log gets nothing that would stop the nodes.
    return Buffer.from(String.fromCodePoint(version) + JSON.stringify(JsonCommand.encode(command)));
  }
  const { operation, key, number, value } = parts;
  const start = number === null ? HEADER_BYTES : HEADER_BYTES + NUMBER_BYTES;
  const keyBytes = Buffer.byteLength(key);
  const bytes = Buffer.allocUnsafe(start + keyBytes + value.length);
  bytes[0] = number === null ? PLAIN : NUMBERED;
  bytes[1] = operation;
  bytes.writeUInt16LE(keyBytes, 2);
  if (number !== null) bytes.writeUIntLE(number, HEADER_BYTES, NUMBER_BYTES);
  bytes.write(key, start);
  bytes.set(value, start + keyBytes);
  return bytes;
}

/** The feature that must be on before this command is proposed; null if every program can apply it. */
export function featureOf(encoded: Uint8Array): string | null {
  if (encoded[0] === WITH_KEY_UPDATES) return keyUpdates;
  return encoded[0] === IN_JSON ? coordination : null;
}

function hasKeyUpdates(part: KvCommand | Operation | Check): boolean {
  if (part.type === 'txn') {
    return [part.checks, part.success, part.failure].some((list) => list.some(hasKeyUpdates));
  }
  if (part.type === 'touch' || part.type === 'at-least') return true;
  if (part.type === 'set' && part.keepTtl === true) return true;
  return 'condition' in part && part.condition !== undefined && !('index' in part.condition);
}

/** null if only JSON can express the command. */
function partsOf(command: KvCommand): Parts | null {
  if ('fence' in command && command.fence !== undefined) return null;
  if (command.type === 'remove-prefix') {
    const { prefix, limit } = command;
    return { operation: REMOVE_PREFIX, key: prefix, number: limit, value: noValue };
  }
  if (command.type !== 'set' && command.type !== 'remove') return null;
  const { key, condition } = command;
  if (condition !== undefined && !('index' in condition)) return null;
  // 0 means that the key must not exist, because log indexes start at 1.
  const number = condition === undefined ? null : (condition.index ?? 0);
  if (command.type === 'remove') return { operation: REMOVE, key, number, value: noValue };
  const { value, ttlMs, lease, keepTtl } = command;
  return (ttlMs ?? lease ?? keepTtl) === undefined ? { operation: SET, key, number, value } : null;
}

/**
 * Decodes a command. Its value may be a view of `data`, not a copy.
 * @throws KvCommandError if the bytes are not a command of version 1 to 4
 */
export function decodeCommand(data: Uint8Array): KvCommand {
  if (data[0] === IN_JSON || data[0] === WITH_KEY_UPDATES) return decodeJson(data);
  const { operation, key, number, value } = readParts(data);
  if (operation === REMOVE_PREFIX && number !== null) {
    return { type: 'remove-prefix', prefix: key, limit: number };
  }
  const condition = number === null ? undefined : { index: number === 0 ? null : number };
  if (operation === SET) return { type: 'set', key, value, condition };
  if (operation === REMOVE) return { type: 'remove', key, condition };
  throw new KvCommandError(`a command with the unknown operation ${operation}`);
}

function decodeJson(data: Uint8Array): KvCommand {
  try {
    const json = Buffer.from(data.buffer, data.byteOffset, data.byteLength).toString('utf8', 1);
    return JsonCommand.parse(JSON.parse(json));
  } catch {
    throw new KvCommandError(`a command of version ${data[0]} with an unknown form`);
  }
}

function readParts(data: Uint8Array): Parts {
  const view = Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  const start = headerBytesOf(view[0]);
  if (view.length < start) throw new KvCommandError('an incomplete command');
  const end = start + view.readUInt16LE(2);
  if (end > view.length) throw new KvCommandError('an incomplete command');
  return {
    operation: view.readUInt8(1),
    key: decodeKey(view, start, end),
    number: start === HEADER_BYTES ? null : view.readUIntLE(HEADER_BYTES, NUMBER_BYTES),
    value: view.subarray(end),
  };
}

function headerBytesOf(version: number | undefined): number {
  if (version === PLAIN) return HEADER_BYTES;
  if (version === NUMBERED) return HEADER_BYTES + NUMBER_BYTES;
  throw new KvCommandError(
    `a command of version ${version ?? 'none'}, but this program can only read versions 1 to 4`,
  );
}

function decodeKey(view: Buffer, start: number, end: number): string {
  const key = view.toString('utf8', start, end);
  // Invalid bytes become U+FFFD, so only a key with this character needs the slower check.
  if (key.includes('\ufffd') && !isUtf8(view.subarray(start, end))) {
    throw new KvCommandError('a command whose key is not valid UTF-8');
  }
  return key;
}
