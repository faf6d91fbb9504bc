/** The commands of typed state: a line of JSON, followed by the bytes of a change if there is one. */
import type { LogIndex, NodeId } from '../core/entry.js';
import { RaftError } from '../errors.js';
import { type EncodedResult, final } from './calls.js';
import type { Part } from './changes/parts.js';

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
  /** The only state of the log gets a name: see legacy/README.md. */
  | { readonly type: 'move' }
  /** See legacy/README.md. */
  | { readonly type: 'digest' | 'switch'; readonly digest: string }
);

/** Whether a command was accepted. `full` refuses a change for the quota. */
export type Verdict = boolean | 'full';

/** An idempotency key keeps a list with its answer, and so does a list of old calls. */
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
  const message = 'typed state takes no bytes. Nothing was changed. Call one of its actions.';
  throw new RaftError('command-failed', message, final);
}
