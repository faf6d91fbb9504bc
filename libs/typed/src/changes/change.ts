/** A change as bytes: a line of JSON, and a second one with the calls that have made it, which only listeners need. */
import type { Token } from '../values/value-codec.js';
import type { Fence } from '../action-options.js';
import type { EncodedResult, Call } from '../calls.js';
import { parseJson, splitLine } from '../commands.js';
import type { Patch } from './patch.js';

/** Every replica holds a whole change in memory, and serves nothing while it applies it. */
const maxChangeMiB = 128;

export type KeptAnswer = readonly [key: string, fingerprint: number, answer: EncodedResult];

export interface LoggedChange {
  /** The first state of a cluster. */
  readonly initial?: readonly Token[];
  readonly patch?: Patch;
  /** The names of fields of an initial state that the state has from now on. */
  readonly fields?: readonly string[];
  /** The number of the last migration that the state has had, and of the last one that each program needs. */
  readonly migration?: { readonly done: number; readonly required: number };
  readonly keys?: readonly KeptAnswer[];
  /** The change is refused unless all these grants hold their locks. */
  readonly fences?: readonly Fence[];
}

/** Changes nothing, but shows whether the state still has its version. */
export const emptyChange = new Uint8Array(0);

/**
 * null if the change is beyond the limit.
 * @param reports the JSON of each call that has changed the state, followed by that of its answer
 */
export function encodeChange(
  change: LoggedChange,
  reports: readonly string[] = [],
): Uint8Array | null {
  try {
    const bytes = Buffer.from(`${JSON.stringify(change)}\n[${reports.join(',')}]`);
    return bytes.length > maxChangeMiB * 1024 * 1024 ? null : bytes;
  } catch (error) {
    // The text would be longer than any string can be.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

export function decodeChange(bytes: Uint8Array): LoggedChange {
  return parseJson(splitLine(bytes)[0]) as LoggedChange;
}

export function* reportsOf(bytes: Uint8Array): Generator<[Call, EncodedResult]> {
  const list = parseJson(splitLine(bytes)[1]) as unknown[];
  for (let at = 0; at < list.length; at += 2) {
    yield [list[at] as Call, list[at + 1] as EncodedResult];
  }
}

export function tooLarge(): RangeError {
  return new RangeError(
    `its changes take more than ${maxChangeMiB} MiB in the log. Make them in several steps`,
  );
}
