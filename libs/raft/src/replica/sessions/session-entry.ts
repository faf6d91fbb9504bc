import { MalformedMessageError } from '../../codec/malformed.js';
import { Reader } from '../../codec/reader.js';
import type { Entry } from '../../core/entry.js';
import type { CommandList } from './command-list.js';
import { runKey } from './jobs.js';
import { pack, packKey, viewOf } from './packing.js';
import { maxKeyBytes, maxTtlMs, minTtlMs } from './session-rules.js';

/** The content of log entries of the type `session` (thesis §6.3). */
export type SessionEntry =
  /** Opens a session. Its id is the index of this entry. */
  | { readonly type: 'register'; readonly ttlMs: number; readonly owner?: string | undefined }
  | {
      readonly type: 'command';
      readonly session: number;
      /** The number of the command within its session, from 1. */
      readonly sequence: number;
      /** The client has the answers to all commands with lower numbers and will not send those again. */
      readonly acknowledgedBelow: number;
      readonly data: Uint8Array;
    }
  | ({ readonly type: 'list' } & CommandList)
  | { readonly type: 'keep-alive'; readonly session: number }
  | { readonly type: 'close'; readonly session: number }
  /** The time that has passed on the leader's clock since the previous entry of this kind. */
  | { readonly type: 'time'; readonly elapsedMs: number }
  /** A call of `RaftNode.once`. */
  | { readonly type: 'claim'; readonly key: string; readonly claimant: number }
  /** A call of `RaftNode.oncePerPeriod`. */
  | {
      readonly type: 'run';
      readonly job: string;
      readonly start: number;
      /** The key with which the run was claimed if that happened before such entries were switched on. */
      readonly olderKey: string;
      readonly claimant: number;
      /** Is open while the run is going on. 0 if the run may overlap others. */
      readonly session: number;
    }
  /** A command with an idempotency key instead of a session. It is applied once for each key. */
  | {
      readonly type: 'keyed';
      readonly key: string;
      readonly owner?: string | undefined;
      readonly data: Uint8Array;
    };

const tags = {
  register: 1,
  command: 2,
  'keep-alive': 3,
  close: 4,
  time: 5,
  keyed: 6,
  claim: 7,
  run: 8,
  list: 9,
  keyedWithOwner: 10,
} as const;

/** Each command of a list begins with its sequence number u48 and its length u32. */
const listedHeadBytes = 10;

/** Format: kind u8, then the fields. Numbers are u48, a key has a length u8 and UTF-8, a command or an owner fills the rest. */
export function encodeSessionEntry(entry: SessionEntry): Buffer {
  const tag = tags[entry.type];
  switch (entry.type) {
    case 'register':
      return pack(tag, [entry.ttlMs], Buffer.from(entry.owner ?? ''));
    case 'command': {
      const { session, sequence, acknowledgedBelow, data } = entry;
      return pack(tag, [session, sequence, acknowledgedBelow], data);
    }
    case 'list':
      return encodeList(entry);
    case 'keep-alive':
    case 'close':
      return pack(tag, [entry.session]);
    case 'time':
      return pack(tag, [entry.elapsedMs]);
    case 'claim':
      return pack(tag, [entry.claimant], packKey(entry.key));
    case 'run': {
      const { job, start, olderKey, claimant, session } = entry;
      return pack(tag, [start, claimant, session], packKey(job), packKey(olderKey));
    }
    case 'keyed':
      return entry.owner === undefined
        ? pack(tag, [], packKey(entry.key), entry.data)
        : pack(tags.keyedWithOwner, [], packKey(entry.key), packKey(entry.owner), entry.data);
  }
}

function encodeList({ session, acknowledgedBelow, commands }: CommandList): Buffer {
  const head = pack(tags.list, [session, acknowledgedBelow]);
  const size = commands.reduce((sum, { data }) => sum + listedHeadBytes + data.length, head.length);
  const bytes = Buffer.allocUnsafe(size);
  let at = head.copy(bytes);
  for (const { sequence, data } of commands) {
    at = bytes.writeUIntLE(sequence, at, 6);
    at = bytes.writeUInt32LE(data.length, at);
    bytes.set(data, at);
    at += data.length;
  }
  return bytes;
}

/**
 * Decodes an entry. The command is a view of `data`, not a copy. Returns null for invalid bytes instead of
 * throwing: they are committed, so every node has to handle them in the same way and continue.
 */
export function decodeSessionEntry(data: Uint8Array): SessionEntry | null {
  try {
    return read(new Reader(viewOf(data)));
  } catch (error) {
    if (error instanceof MalformedMessageError) return null;
    throw error;
  }
}

function read(reader: Reader): SessionEntry | null {
  const tag = reader.u8();
  switch (tag) {
    case tags.register: {
      const ttlMs = reader.u48();
      if (ttlMs < minTtlMs || ttlMs > maxTtlMs) return null;
      return { type: 'register', ttlMs, owner: reader.rest().toString() || undefined };
    }
    case tags.command: {
      const [session, sequence, acknowledgedBelow] = [reader.u48(), reader.u48(), reader.u48()];
      if (acknowledgedBelow > sequence) return null;
      return { type: 'command', session, sequence, acknowledgedBelow, data: reader.rest() };
    }
    case tags.list:
      return readList(reader);
    case tags['keep-alive']:
      return { type: 'keep-alive', session: reader.u48() };
    case tags.close:
      return { type: 'close', session: reader.u48() };
    case tags.time:
      return { type: 'time', elapsedMs: reader.u48() };
    case tags.claim: {
      const claimant = reader.u48();
      const key = reader.bytes(reader.u8()).toString();
      return isKey(key) ? { type: 'claim', key, claimant } : null;
    }
    case tags.run: {
      const [start, claimant, session] = [reader.u48(), reader.u48(), reader.u48()];
      const job = reader.bytes(reader.u8()).toString();
      const olderKey = reader.bytes(reader.u8()).toString();
      if (!isKey(runKey(job, start))) return null;
      return { type: 'run', job, start, olderKey, claimant, session };
    }
    case tags.keyed:
    case tags.keyedWithOwner: {
      const key = reader.bytes(reader.u8()).toString();
      const owner = tag === tags.keyed ? undefined : reader.bytes(reader.u8()).toString();
      if (key === '' || (owner !== undefined && !isKey(owner))) return null;
      return { type: 'keyed', key, owner, data: reader.rest() };
    }
    default:
      return null;
  }
}

function readList(reader: Reader): SessionEntry | null {
  const [session, acknowledgedBelow] = [reader.u48(), reader.u48()];
  const commands = [];
  do {
    const sequence = reader.u48();
    if (acknowledgedBelow > sequence) return null;
    commands.push({ sequence, data: reader.bytes(reader.u32()) });
  } while (!reader.isAtEnd);
  return { type: 'list', session, acknowledgedBelow, commands };
}

export function isTimeEntry({ type, data }: Entry): boolean {
  return type === 'session' && data[0] === tags.time;
}

/** Whether a key fits into an entry and is the same after encoding and decoding. */
export function isKey(key: unknown): key is string {
  if (typeof key !== 'string' || key === '' || /\p{Surrogate}/u.test(key)) return false;
  return Buffer.byteLength(key) <= maxKeyBytes;
}
