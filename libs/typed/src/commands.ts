/** The commands of typed state: a line of JSON, followed by the bytes of a change if there is one. */
import { type LogIndex, type NodeId, RaftError } from '@quorate/raft';
import { fingerprintOf } from '@quorate/raft/typed-support';
import { type EncodedResult, final } from './calls.js';

export type Header = { readonly from: NodeId } & (
  | {
      readonly type: 'change';
      /** The version of the state that the change was made from. With any other, the command is refused. */
      readonly version: LogIndex;
      /** How long the sender needs for another attempt. */
      readonly needMs: number;
      readonly part?: Part;
    }
  /** The sender asks for a turn, or gives its turn away: see sending/change-sender.ts. */
  | { readonly type: 'ask' | 'pass' }
  /** The only state of the log gets a name: see named/README.md. */
  | { readonly type: 'move' }
  /** See call-log/README.md. */
  | { readonly type: 'digest' | 'switch'; readonly digest: string }
);

/** Whether a command was accepted. `full` refuses a change for the quota. */
export type Verdict = boolean | 'full';

/** An idempotency key keeps a list with its answer, and so does an entry of a call log. */
export type TypedResult = Verdict | readonly EncodedResult[];

/** See `RaftExtensions.resultBytes`. */
export function typedResultBytes(result: TypedResult): number {
  if (typeof result !== 'object') return 0;
  return result.reduce<number>((sum, one) => sum + (typeof one === 'string' ? one.length : 8), 0);
}

const ownCommands = new WeakSet<Uint8Array>();
const headerStart = Buffer.from('{"from":');
const newline = 10;

export function encodeCommand({ from, ...rest }: Header, body?: Uint8Array): Uint8Array {
  const line = Buffer.from(`${JSON.stringify({ from, ...rest })}\n`);
  return own(body === undefined ? line : Buffer.concat([line, body]));
}

/** null if the bytes are something else. */
export function decodeCommand(data: Uint8Array): { header: Header; body: Uint8Array } | null {
  if (!headerStart.equals(data.subarray(0, headerStart.length))) return null;
  const [line, body] = splitLine(data);
  return line.length === data.length ? null : { header: parseJson(line) as Header, body };
}

/** The first line, and the bytes after it. */
export function splitLine(bytes: Uint8Array): [Uint8Array, Uint8Array] {
  const at = bytes.indexOf(newline);
  const end = at === -1 ? bytes.length : at;
  return [bytes.subarray(0, end), bytes.subarray(end + 1)];
}

export function parseJson({ buffer, byteOffset, length }: Uint8Array): unknown {
  return JSON.parse(Buffer.from(buffer, byteOffset, length).toString());
}

/** Allows a command to be proposed. */
export function own(command: Uint8Array): Uint8Array {
  ownCommands.add(command);
  return command;
}

/**
 * Other bytes must not reach the log. There they look like the commands of another program, and stop every replica.
 * @throws RaftError `command-failed`
 */
export function mustBeOwn(command: Uint8Array): void {
  if (ownCommands.has(command)) return;
  const message =
    'typed state takes no bytes. Nothing was changed. Call one of its actions, or give the node your own stateMachine.';
  throw new RaftError('command-failed', message, final);
}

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

/** The sender's parts up to this one. null if an earlier part is missing. */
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
