import { listsFeature } from '@quorate/raft/internals';
import { CommandReader, CommandWriter, KvCommandError } from './command-bytes.js';
import { type Check, JsonCommand, type Operation } from './json-command.js';
import { isKeyCommand, type KeyCommand, readKeyCommand, writeKeyCommand } from './key-command.js';

/** A change to the store, as it is written to the Raft log. */
export type KvCommand = JsonCommand;
export type CommandOf<Type extends KvCommand['type']> = Extract<KvCommand, { type: Type }>;
/** Ends a lease or a request for a lock. */
export type EndingCommand = CommandOf<'revoke-lease' | 'release' | 'evict'>;

/** The feature of the cluster that commands of version 3 need: transactions, expiry, leases and locks. */
export const coordination = 'coordination';

/** The feature that commands of version 4 need: `touch`, `keepTtl`, and conditions on several tags or on a number. */
export const keyUpdates = 'key-updates';

/** The feature with which leases and sessions have an owner. Commands of version 6 need it. */
export const ownersFeature = 'owners';

/** The feature with which prefixes can have limits. Commands of version 7 need it. */
export const limitsFeature = 'prefix-limits';

/**
 * The first byte of a command is its version. Versions 1 and 2 are written whenever they can express a command, because
 * they are the shortest, and every program reads them.
 */
const PLAIN = 1;
/** Has an additional number (u48) after the header: the index of the condition, 0 for none, or the limit. */
const NUMBERED = 2;
/** The rest is the JSON of a `JsonCommand`. */
const IN_JSON = 3;
/** The same, with a part that came with the feature `key-updates`. */
const WITH_KEY_UPDATES = 4;
/** Replaces the JSON of a `KeyCommand` when the feature `command-lists` is on. */
const BINARY = 5;
/** The JSON of a grant with an owner. */
const WITH_OWNER = 6;
/** The JSON of a command that sets or removes a limit. */
const OF_LIMIT = 7;
const HEADER_BYTES = 4;
const NUMBER_BYTES = 6;

const SET = 1;
const REMOVE = 2;
const REMOVE_PREFIX = 3;

/** Enough for the key and the options of most writes. */
const EXPECTED_BYTES = 128;

const noValue = new Uint8Array(0);

/** The fields of an encoded command. */
interface Parts {
  readonly operation: number;
  readonly key: string;
  /** null if version 1 can express the command. */
  readonly number: number | null;
  readonly value: Uint8Array;
}

/** @param hasLists whether the feature `command-lists` is on */
export function encodeCommand(command: KvCommand, hasLists = false): Uint8Array {
  const parts = partsOf(command);
  if (parts !== null) return encodeParts(parts);
  return hasLists && isKeyCommand(command) ? encodeBinary(command) : encodeJson(command);
}

/**
 * The bytes that the command has on the other side of the feature `command-lists`, or before the feature `owners`. null if
 * they are the same, or invalid.
 */
export function otherEncoding(data: Uint8Array): Uint8Array | null {
  try {
    const command = decodeCommand(data);
    if (hasOwner(command)) return encodeJson({ ...command, owner: undefined });
    if (data[0] === PLAIN || data[0] === NUMBERED || !isKeyCommand(command)) return null;
    return data[0] === BINARY ? encodeJson(command) : encodeBinary(command);
  } catch (error) {
    // JSON can hold numbers and keys that are too large for version 5. In Jest, `instanceof` misses the errors of `Buffer`.
    if (error instanceof KvCommandError || (error as Error).name === 'RangeError') return null;
    throw error;
  }
}

function encodeBinary(command: KeyCommand): Uint8Array {
  const writer = new CommandWriter(
    EXPECTED_BYTES + ('value' in command ? command.value.length : 0),
  );
  writer.u8(BINARY);
  writeKeyCommand(writer, command);
  return writer.written;
}

function encodeJson(command: KvCommand): Uint8Array {
  const version = jsonVersionOf(command);
  // This also checks the command, so that the log gets nothing that would stop the nodes.
  return Buffer.from(String.fromCodePoint(version) + JSON.stringify(JsonCommand.encode(command)));
}

/**
 * Versions 1 and 2 are: version u8, operation u8, length of the key u16, in version 2 a number u48, key in UTF-8,
 * value. Integers are little-endian.
 */
function encodeParts({ operation, key, number, value }: Parts): Uint8Array {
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
  if (encoded[0] === OF_LIMIT) return limitsFeature;
  if (encoded[0] === WITH_OWNER) return ownersFeature;
  if (encoded[0] === BINARY) return listsFeature;
  if (encoded[0] === WITH_KEY_UPDATES) return keyUpdates;
  return encoded[0] === IN_JSON ? coordination : null;
}

function jsonVersionOf(command: KvCommand): number {
  if (command.type === 'set-limit' || command.type === 'remove-limit') return OF_LIMIT;
  if (hasOwner(command)) return WITH_OWNER;
  return hasKeyUpdates(command) ? WITH_KEY_UPDATES : IN_JSON;
}

function hasOwner(command: KvCommand): command is CommandOf<'grant-lease'> & { owner: string } {
  return command.type === 'grant-lease' && command.owner !== undefined;
}

function hasKeyUpdates(part: KvCommand | Operation | Check): boolean {
  if (part.type === 'txn') {
    return [part.checks, part.success, part.failure].some((list) => list.some(hasKeyUpdates));
  }
  if (part.type === 'touch' || part.type === 'at-least') return true;
  if (part.type === 'set' && part.keepTtl === true) return true;
  return 'condition' in part && part.condition !== undefined && !('index' in part.condition);
}

/** null if versions 1 and 2 cannot express the command. */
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
 * @throws KvCommandError if the bytes are not a command of version 1 to 7
 */
export function decodeCommand(data: Uint8Array): KvCommand {
  const reader = new CommandReader(data);
  const version = data.length === 0 ? 'none' : reader.u8();
  switch (version) {
    case PLAIN:
    case NUMBERED:
      return decodeParts(reader, version);
    case IN_JSON:
    case WITH_KEY_UPDATES:
    case WITH_OWNER:
    case OF_LIMIT:
      return decodeJson(reader);
    case BINARY: {
      const command = readKeyCommand(reader);
      reader.end();
      return command;
    }
    default:
      throw new KvCommandError(
        `a command of version ${version}, but this program can only read versions 1 to ${OF_LIMIT}`,
      );
  }
}

function decodeParts(reader: CommandReader, version: number): KvCommand {
  const operation = reader.u8();
  const keyBytes = reader.u16();
  const number = version === NUMBERED ? reader.u48() : null;
  const key = reader.text(keyBytes);
  if (operation === REMOVE_PREFIX && number !== null) {
    return { type: 'remove-prefix', prefix: key, limit: number };
  }
  const condition = number === null ? undefined : { index: number === 0 ? null : number };
  if (operation === SET) return { type: 'set', key, value: reader.rest(), condition };
  if (operation === REMOVE) return { type: 'remove', key, condition };
  throw new KvCommandError(`a command with the unknown operation ${operation}`);
}

function decodeJson(reader: CommandReader): KvCommand {
  try {
    return JsonCommand.parse(JSON.parse(reader.rest().toString()));
  } catch {
    return reader.invalid();
  }
}
