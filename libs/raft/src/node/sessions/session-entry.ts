import { MalformedMessageError } from '../../codec/malformed.js';
import { Reader } from '../../codec/reader.js';
import type { Entry } from '../../core/entry.js';
import { runKey } from './jobs.js';
import { pack, packKey, viewOf } from './packing.js';
import { maxKeyBytes, maxTtlMs, minTtlMs } from './session-rules.js';

/** The content of log entries of the type `session` (thesis §6.3). */
export type SessionEntry =
  /** Opens a session. Its id is the index of this entry. */
  | { readonly type: 'register'; readonly ttlMs: number }
  | {
      readonly type: 'command';
      readonly session: number;
      /** The number of the command within its session, from 1. */
      readonly sequence: number;
      /** The client has the answers to all commands with lower numbers and will not send those again. */
      readonly acknowledgedBelow: number;
      readonly data: Uint8Array;
    }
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
  | { readonly type: 'keyed'; readonly key: string; readonly data: Uint8Array };

const tags = {
  register: 1,
  command: 2,
  'keep-alive': 3,
  close: 4,
  time: 5,
  keyed: 6,
  claim: 7,
  run: 8,
} as const;

/** Format: kind u8, then the fields. Numbers are u48, a key has a length u8 and UTF-8, a command fills the rest. */
export function encodeSessionEntry(entry: SessionEntry): Buffer {
  const tag = tags[entry.type];
  switch (entry.type) {
    case 'register':
      return pack(tag, [entry.ttlMs]);
    case 'command': {
      const { session, sequence, acknowledgedBelow, data } = entry;
      return pack(tag, [session, sequence, acknowledgedBelow], data);
    }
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
      return pack(tag, [], packKey(entry.key), entry.data);
  }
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
  switch (reader.u8()) {
    case tags.register: {
      const ttlMs = reader.u48();
      return ttlMs < minTtlMs || ttlMs > maxTtlMs ? null : { type: 'register', ttlMs };
    }
    case tags.command: {
      const [session, sequence, acknowledgedBelow] = [reader.u48(), reader.u48(), reader.u48()];
      if (acknowledgedBelow > sequence) return null;
      return { type: 'command', session, sequence, acknowledgedBelow, data: reader.rest() };
    }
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
    case tags.keyed: {
      const key = reader.bytes(reader.u8()).toString();
      return key === '' ? null : { type: 'keyed', key, data: reader.rest() };
    }
    default:
      return null;
  }
}

export function isTimeEntry({ type, data }: Entry): boolean {
  return type === 'session' && data[0] === tags.time;
}

/** Whether a key fits into an entry and is the same after encoding and decoding. */
export function isKey(key: unknown): key is string {
  if (typeof key !== 'string' || key === '' || /\p{Surrogate}/u.test(key)) return false;
  return Buffer.byteLength(key) <= maxKeyBytes;
}
