import { blob, type Field, number, rest, restText, shortText } from '../../codec/field.js';
import { optionalText, union } from '../../codec/layout.js';
import { MalformedMessageError } from '../../codec/malformed.js';
import { Reader } from '../../codec/reader.js';
import type { Entry } from '../../core/entry.js';
import type { CommandList } from './command-list.js';
import { runKey } from './jobs.js';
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
      /** The client has the results of all commands with lower numbers and will not send those again. */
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
      /** The key with which the run was claimed if that happened before such entries were enabled. */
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

/** In the log, a keyed entry with an owner has a type of its own, because the plain keyed entry has no field for one. */
type StoredEntry =
  | Exclude<SessionEntry, { type: 'keyed' }>
  | { readonly type: 'keyed'; readonly key: string; readonly data: Uint8Array }
  | {
      readonly type: 'owned';
      readonly key: string;
      readonly owner: string;
      readonly data: Uint8Array;
    };

/** One or more commands up to the end, each with its sequence number. Without a table, because most writes pass here. */
const listedCommands: Field<CommandList['commands']> = {
  bytes: (commands) =>
    commands.reduce(
      (sum, { sequence, data }) => sum + number.bytes(sequence) + blob.bytes(data),
      0,
    ),
  write: (buffer, offset, commands) => {
    let next = offset;
    for (const { sequence, data } of commands) {
      next = blob.write(buffer, number.write(buffer, next, sequence), data);
    }
    return next;
  },
  read: (reader) => {
    const commands = [];
    do commands.push({ sequence: number.read(reader), data: blob.read(reader) });
    while (!reader.isAtEnd);
    return commands;
  },
};

const timeTag = 5;

const storedEntry = union<StoredEntry>({
  register: { tag: 1, fields: { ttlMs: number, owner: optionalText(restText('utf8')) } },
  command: {
    tag: 2,
    fields: { session: number, sequence: number, acknowledgedBelow: number, data: rest },
  },
  'keep-alive': { tag: 3, fields: { session: number } },
  close: { tag: 4, fields: { session: number } },
  time: { tag: timeTag, fields: { elapsedMs: number } },
  keyed: { tag: 6, fields: { key: shortText, data: rest } },
  claim: { tag: 7, fields: { claimant: number, key: shortText } },
  run: {
    tag: 8,
    fields: {
      start: number,
      claimant: number,
      session: number,
      job: shortText,
      olderKey: shortText,
    },
  },
  list: {
    tag: 9,
    fields: { session: number, acknowledgedBelow: number, commands: listedCommands },
  },
  owned: { tag: 10, fields: { key: shortText, owner: shortText, data: rest } },
});

export function encodeSessionEntry(entry: SessionEntry): Buffer {
  const stored: StoredEntry =
    entry.type === 'keyed' && entry.owner !== undefined
      ? { type: 'owned', key: entry.key, owner: entry.owner, data: entry.data }
      : entry;
  const buffer = Buffer.allocUnsafe(storedEntry.bytes(stored));
  storedEntry.write(buffer, 0, stored);
  return buffer;
}

/**
 * Decodes an entry. The command is a view of `data`, not a copy. Returns null for invalid bytes instead of
 * throwing: they are committed, so every node has to handle them in the same way and continue.
 */
export function decodeSessionEntry(data: Uint8Array): SessionEntry | null {
  try {
    const entry = storedEntry.read(new Reader(data));
    if (!isValid(entry)) return null;
    return entry.type === 'owned' ? { ...entry, type: 'keyed' } : entry;
  } catch (error) {
    if (error instanceof MalformedMessageError) return null;
    throw error;
  }
}

function isValid(entry: StoredEntry): boolean {
  switch (entry.type) {
    case 'register':
      return entry.ttlMs >= minTtlMs && entry.ttlMs <= maxTtlMs;
    case 'command':
      return entry.sequence >= entry.acknowledgedBelow;
    case 'list':
      return entry.commands.every(({ sequence }) => sequence >= entry.acknowledgedBelow);
    case 'claim':
      return isKey(entry.key);
    case 'run':
      return isKey(runKey(entry.job, entry.start));
    case 'keyed':
      return entry.key !== '';
    case 'owned':
      return entry.key !== '' && isKey(entry.owner);
    default:
      return true;
  }
}

export function isTimeEntry({ type, data }: Entry): boolean {
  return type === 'session' && data[0] === timeTag;
}

/** Whether a key fits into an entry and is the same after encoding and decoding. */
export function isKey(key: unknown): key is string {
  if (typeof key !== 'string' || key === '' || /\p{Surrogate}/u.test(key)) return false;
  return Buffer.byteLength(key) <= maxKeyBytes;
}
