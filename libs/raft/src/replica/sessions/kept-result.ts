import { messageOf } from '../../any-error.js';
import { sha256 } from '../../platform.js';
import type { Proposed } from '../../node/proposed.js';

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
