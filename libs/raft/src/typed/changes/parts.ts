import type { NodeId } from '../../core/entry.js';
import { fingerprintOf } from '../../replica/sessions/kept-result.js';

/** Small enough that a part delays no heartbeat. */
const partBytes = 1024 * 1024;

/** The place of a command among those that carry one large change. */
export interface Part {
  /** The fingerprint of the whole change. */
  readonly of: number;
  readonly position: number;
  readonly count: number;
}

/** The parts of each sender's unfinished change. Never changed in place, because a snapshot in progress may share it. */
export type ReceivedParts = ReadonlyMap<
  NodeId,
  { readonly of: number; readonly bytes: readonly Uint8Array[] }
>;

export const noParts: ReceivedParts = new Map();

/** Cuts a change into the bodies of its commands. A small change is one body without a `part`. */
export function splitIntoParts(change: Uint8Array): { part?: Part; bytes: Uint8Array }[] {
  if (change.length <= partBytes) return [{ bytes: change }];
  const [of, count] = [fingerprintOf(change), Math.ceil(change.length / partBytes)];
  return Array.from({ length: count }, (_, position) => ({
    part: { of, position, count },
    bytes: change.subarray(position * partBytes, (position + 1) * partBytes),
  }));
}

/** The sender's parts up to this one. null if an earlier one is missing. */
export function partsUpTo(
  received: ReceivedParts,
  from: NodeId,
  { of, position }: Part,
  bytes: Uint8Array,
): Uint8Array[] | null {
  const earlier = received.get(from);
  // A copy, because the bytes of a command belong to a larger buffer.
  const last = new Uint8Array(bytes);
  if (position === 0) return [last];
  const continues = earlier?.of === of && earlier.bytes.length === position;
  return continues ? [...earlier.bytes, last] : null;
}
