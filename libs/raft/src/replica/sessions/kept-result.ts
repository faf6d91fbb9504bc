import { messageOf } from '../../any-error.js';
import type { Proposed } from '../proposed.js';
import { sha256 } from '../../platform.js';
import { FifoMap } from './fifo-map.js';

/** The first result of a command that may be sent again, and a fingerprint of that command. */
export interface KeptResult<Result> {
  readonly fingerprint: number;
  readonly answer: Proposed<Result>;
}

/** A copy with another result. */
export function withResult<Result, Kept extends KeptResult<Result>>(
  kept: Kept,
  result: Result,
): Kept {
  return { ...kept, answer: { ...kept.answer, result } };
}

/** 47 bits of the command's SHA-256, to detect a different command with the same sequence number or key. */
export function fingerprintOf(command: Uint8Array): number {
  return sha256(command).readUIntLE(0, 6) % 2 ** 47;
}

/** Encodes results for snapshots. */
export interface ResultCodec<Result> {
  /** The bytes may depend only on the result, because snapshots of different members are compared. */
  encode(result: Result): Uint8Array;
  /** Returns a value equal to the one that was encoded. */
  decode(bytes: Uint8Array): Result;
}

/** A codec for results that survive a round trip through JSON, and for `undefined`, which takes no bytes. */
export function jsonResults<Result>(): ResultCodec<Result> {
  return {
    encode: (result) => {
      try {
        return Buffer.from((JSON.stringify(result) as string | undefined) ?? '');
      } catch (cause) {
        const message = `a result that a session or a key keeps cannot be stored as JSON (${messageOf(cause)}). Open the node with a codec in the option results`;
        throw new TypeError(message, { cause });
      }
    },
    decode: (bytes) => {
      const text = new TextDecoder().decode(bytes);
      return (text === '' ? undefined : JSON.parse(text)) as Result;
    },
  };
}

/** A kept result that counts towards the limit of bytes. */
export interface LargeResult {
  readonly answer: Proposed<unknown>;
  readonly bytes: number;
  /** The id of its session, or its idempotency key. */
  readonly owner: number | string;
}

/** The idempotency key of a result, or the answer that a session keeps. Not the index: one entry can have several results. */
type ResultId = string | Proposed<unknown>;

/** Counts the bytes of kept results, and names the oldest results when there are too many. */
export class LargeResults {
  private readonly byId = new FifoMap<ResultId, LargeResult>();
  bytes = 0;

  /** Call this in the order of the log. */
  add(result: LargeResult): void {
    this.byId.set(typeof result.owner === 'string' ? result.owner : result.answer, result);
    this.bytes += result.bytes;
  }

  /** The result is no longer kept. */
  release(id: ResultId): void {
    if (this.bytes === 0) return;
    this.bytes -= this.byId.get(id)?.bytes ?? 0;
    this.byId.delete(id);
  }

  /** Removes and yields the oldest results, until the others fit. */
  *takeBeyond(maxBytes: number): Generator<LargeResult> {
    for (const [id, result] of this.byId.oldest()) {
      if (this.bytes <= maxBytes) return;
      this.release(id);
      yield result;
    }
  }
}

interface SequencedResult<Result> extends KeptResult<Result> {
  readonly sequence: number;
}

/** The state of one session. Each command changes it in place, so a snapshot takes a copy. */
export interface SessionState<Result> {
  /** The index of the entry that opened it. */
  readonly id: number;
  readonly ttlMs: number;
  /** See `SessionOptions.owner`. */
  readonly owner?: string | undefined;
  /** Cluster time at the first `time` entry after the client's last entry. null until such a `time` entry is applied. */
  idleSince: number | null;
  /** The client will not send commands with lower numbers again. */
  acknowledgedBelow: number;
  /** The results of the other commands, in the order in which they were applied. */
  kept: SequencedResult<Result>[];
}

export function opened<Result>(id: number, ttlMs: number, owner?: string): SessionState<Result> {
  return { id, ttlMs, owner, idleSince: null, acknowledgedBelow: 1, kept: [] };
}

/** A copy that later entries do not change. */
export function copyOf<Result>(session: SessionState<Result>): SessionState<Result> {
  return { ...session, kept: [...session.kept] };
}

/** Records an entry of the client, and drops the results that the client has received (thesis §6.3). */
export function renew(
  session: SessionState<unknown>,
  large: LargeResults,
  acknowledgedBelow = session.acknowledgedBelow,
): void {
  session.idleSince = null;
  if (acknowledgedBelow <= session.acknowledgedBelow) return;
  session.acknowledgedBelow = acknowledgedBelow;
  for (const { sequence, answer } of session.kept) {
    if (sequence < acknowledgedBelow) large.release(answer);
  }
  session.kept = session.kept.filter(({ sequence }) => sequence >= acknowledgedBelow);
}
