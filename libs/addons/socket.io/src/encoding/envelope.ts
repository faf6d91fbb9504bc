import { types } from 'node:util';
import { MessageType } from 'socket.io-adapter';
import type { Envelope } from '../messages.js';
import { isJsonPrimitive, type Note, noteOf, restore } from './notes.js';

// JSON cannot hold binary data, so binary data is stored as base64 after `binaryMark`.
// A user's text that begins with the same character as the marks is stored after `textMark`.
const mark = '\0';
const markInJson = '\\u0000';
const binaryMark = `${mark}b`;
const textMark = `${mark}t`;
/** `isPlain` stops at this depth, because a value may contain itself. */
const maxPlainDepth = 16;

/**
 * @param hasDefaultParser if true, an event needs no note, because a browser gets only its JSON
 * @throws QuorateError `invalid-argument` for a value that would not arrive as it is. With the
 *   default parser, an event instead causes the TypeError of `JSON.stringify`.
 */
export function encode(envelope: Envelope, hasDefaultParser = false): string {
  // `JSON.stringify` is much faster without a replacer.
  if (isPlain(envelope, 0)) return JSON.stringify(envelope);
  const isEvent = envelope.message.type === MessageType.BROADCAST;
  const note = isEvent && hasDefaultParser ? undefined : noteOf(envelope.message, isEvent);
  return JSON.stringify({ ...envelope, note }, withMarks);
}

export function decode(text: string): Envelope {
  // Parsing is much faster without a reviver.
  const reviver = text.includes(markInJson) ? withoutMarks : undefined;
  const envelope = JSON.parse(text, reviver) as Envelope & { note?: Note };
  restore(envelope.message, envelope.note);
  return envelope;
}

/** Whether a value surely needs neither marks nor a note. */
function isPlain(value: unknown, depth: number): boolean {
  if (typeof value === 'string') return !value.startsWith(mark);
  if (typeof value !== 'object') return isJsonPrimitive(value);
  if (value === null) return true;
  if (depth === maxPlainDepth || 'toJSON' in value) return false;
  const isList = Array.isArray(value);
  if (!isList && Object.getPrototypeOf(value) !== Object.prototype) return false;
  for (const part of isList ? value : Object.values(value)) {
    if (!isPlain(part, depth + 1)) return false;
  }
  return true;
}

function withMarks(this: Record<string, unknown>, key: string, value: unknown): unknown {
  // For a Buffer, `value` is already the result of its `toJSON`, so this reads the original first.
  const bytes = bytesOf(this[key]) ?? bytesOf(value);
  if (bytes !== null) return binaryMark + bytes.toString('base64');
  return typeof value === 'string' && value.startsWith(mark) ? textMark + value : value;
}

function withoutMarks(_: string, value: unknown): unknown {
  if (typeof value !== 'string' || !value.startsWith(mark)) return value;
  const content = value.slice(binaryMark.length);
  return value.startsWith(binaryMark) ? Buffer.from(content, 'base64') : content;
}

function bytesOf(value: unknown): Buffer | null {
  if (types.isArrayBuffer(value)) return Buffer.from(value);
  if (!ArrayBuffer.isView(value)) return null;
  return Buffer.from(value.buffer, value.byteOffset, value.byteLength);
}
