import type { ChangeRequest } from '../core/configuration.js';
import type { CommandType, Entries, NewCommand } from '../core/entry.js';
import { EntryBatch } from '../core/entry-batch.js';
import { MalformedMessageError } from './malformed.js';
import { decodeChangeRequest, encodeChangeRequest } from './membership.js';
import type { Reader } from './reader.js';

/** Binary encoding of one type of value. All numbers are little-endian. */
export interface Field<T> {
  /** Size of the encoded value. */
  bytes(value: T): number;
  /** Writes the value at `offset` and returns the offset after it. */
  write(buffer: Buffer, offset: number, value: T): number;
  /** @throws MalformedMessageError */
  read(reader: Reader): T;
}

/** A term, an index or a counter: u48. */
export const number: Field<number> = {
  bytes: () => 6,
  write: (buffer, offset, value) => buffer.writeUIntLE(value, offset, 6),
  read: (reader) => reader.u48(),
};

/** u8: 0 or 1. */
export const flag: Field<boolean> = {
  bytes: () => 1,
  write: (buffer, offset, value) => buffer.writeUInt8(value ? 1 : 0, offset),
  read: (reader) => {
    const value = reader.u8();
    if (value > 1) throw new MalformedMessageError(`flag ${value} is neither 0 nor 1`);
    return value === 1;
  },
};

/** One of a fixed set of strings, as a u8 code. */
export function enumeration<T extends string>(codes: Readonly<Record<T, number>>): Field<T> {
  const valueOfCode = new Map((Object.keys(codes) as T[]).map((text) => [codes[text], text]));
  return {
    bytes: () => 1,
    write: (buffer, offset, value) => buffer.writeUInt8(codes[value], offset),
    read: (reader) => {
      const code = reader.u8();
      const value = valueOfCode.get(code);
      if (value === undefined) throw new MalformedMessageError(`unknown code ${code}`);
      return value;
    },
  };
}

/** A flag, followed by the value if the flag is set. */
export function nullable<T>(field: Field<T>): Field<T | null> {
  return {
    bytes: (value) => (value === null ? 1 : 1 + field.bytes(value)),
    write: (buffer, offset, value) => {
      const next = flag.write(buffer, offset, value !== null);
      return value === null ? next : field.write(buffer, next, value);
    },
    read: (reader) => (flag.read(reader) ? field.read(reader) : null),
  };
}

/** An optional last field of a message, which a reader may also ignore. undefined takes no bytes. */
export function trailing<T>(field: Field<T>): Field<T | undefined> {
  return {
    bytes: (value) => (value === undefined ? 0 : field.bytes(value)),
    write: (buffer, offset, value) =>
      value === undefined ? offset : field.write(buffer, offset, value),
    read: (reader) => (reader.isAtEnd ? undefined : field.read(reader)),
  };
}

/** u32 length, bytes. */
export const blob: Field<Uint8Array> = {
  bytes: (value) => 4 + value.length,
  write: (buffer, offset, value) => {
    buffer.set(value, buffer.writeUInt32LE(value.length, offset));
    return offset + 4 + value.length;
  },
  read: (reader) => reader.bytes(reader.u32()),
};

/** All bytes up to the end. */
export const rest: Field<Uint8Array> = {
  bytes: (value) => value.length,
  write: (buffer, offset, value) => {
    buffer.set(value, offset);
    return offset + value.length;
  },
  read: (reader) => reader.rest(),
};

/** Text up to the end. */
export function restText(encoding: 'utf8' | 'utf16le'): Field<string> {
  return {
    bytes: (text) => Buffer.byteLength(text, encoding),
    write: (buffer, offset, text) => offset + buffer.write(text, offset, encoding),
    read: (reader) => reader.rest().toString(encoding),
  };
}

/** u8 length, UTF-8. */
export const shortText: Field<string> = {
  bytes: (text) => 1 + Buffer.byteLength(text),
  write: (buffer, offset, text) => {
    const length = buffer.write(text, offset + 1);
    buffer[offset] = length;
    return offset + 1 + length;
  },
  read: (reader) => reader.text(reader.u8()),
};

const commandTypes: readonly CommandType[] = ['command', 'session'];

/** u32, bytes. The lower three bytes of the u32 are the length, the highest byte is the type. */
const command: Field<NewCommand> = {
  bytes: ({ data }) => 4 + data.length,
  write: (buffer, offset, { type, data }) => {
    buffer.writeUIntLE(data.length, offset, 3);
    buffer.writeUInt8(commandTypes.indexOf(type), offset + 3);
    buffer.set(data, offset + 4);
    return offset + 4 + data.length;
  },
  read: (reader) => {
    const head = reader.u32();
    const type = commandTypes[head >>> 24];
    if (type === undefined) throw new MalformedMessageError('unknown type of command');
    return { type, data: reader.bytes(head & 0xff_ffff) };
  },
};

/** u32 count, then the entries in the same encoding as in the log. */
export const entries: Field<Entries> = {
  bytes: (value) => 4 + EntryBatch.of(value).bytes.length,
  write: (buffer, offset, value) => {
    const run = EntryBatch.of(value);
    buffer.set(run.bytes, buffer.writeUInt32LE(run.length, offset));
    return offset + 4 + run.bytes.length;
  },
  read: (reader) => reader.entries(reader.u32()),
};

/**
 * The count, then the items. No memory is reserved for the count: if it is too large, reading fails at
 * the end of the bytes.
 */
export function list<T>(count: Field<number>, item: Field<T>): Field<readonly T[]> {
  return {
    bytes: (values) => {
      let bytes = count.bytes(values.length);
      for (const value of values) bytes += item.bytes(value);
      return bytes;
    },
    write: (buffer, offset, values) => {
      let next = count.write(buffer, offset, values.length);
      for (const value of values) next = item.write(buffer, next, value);
      return next;
    },
    read: (reader) => {
      const values: T[] = [];
      for (let left = count.read(reader); left > 0; left--) values.push(item.read(reader));
      return values;
    },
  };
}

const u32: Field<number> = {
  bytes: () => 4,
  write: (buffer, offset, value) => buffer.writeUInt32LE(value, offset),
  read: (reader) => reader.u32(),
};

export const commands = list(u32, command);

/**
 * JSON in a blob. Membership changes are rare, so neither a compact format nor avoiding the second
 * encoding (for the size, then for the bytes) is worth the code.
 */
export const changeRequest: Field<ChangeRequest> = {
  bytes: (value) => blob.bytes(encodeChangeRequest(value)),
  write: (buffer, offset, value) => blob.write(buffer, offset, encodeChangeRequest(value)),
  read: (reader) => decodeChangeRequest(blob.read(reader)),
};
