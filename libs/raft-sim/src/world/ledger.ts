import type { Command, LogIndex, RaftExtensions, Restoration, StateMachine } from '@quorate/raft';
import type { Action, Value } from '../linearizability/operation.js';

/** The index of the last applied command, and a digest of all commands up to it. */
export interface Checkpoint {
  readonly index: LogIndex;
  readonly digest: number;
}

/** The result of a call: the state that it saw, and the value of its key before its own command. */
export interface Observation {
  readonly checkpoint: Checkpoint;
  readonly seen: Value;
}

/**
 * The state machine of simulated nodes: a few keys. Its digest covers every command with its index, so two
 * nodes have the same digest only if they have applied the same commands in the same order at the same
 * indexes.
 */
export class Ledger implements StateMachine<Observation> {
  checkpoint: Checkpoint = { index: 0, digest: 0 };
  /** What a replica passes on besides commands. */
  hooks: RaftExtensions = {};
  /** Whether its node is between the first and the last chunk of a snapshot of the live values. */
  isBeingRead = false;
  private values = new Map<number, number>();

  /** @param hasStableSnapshots if false, a snapshot loops over the live values, which only the node can keep from changing */
  constructor(public hasStableSnapshots = true) {}

  apply({ index, data }: Command): Observation {
    let digest = mixed(this.checkpoint.digest, index);
    for (const byte of data) digest = mixed(digest, byte);
    this.checkpoint = { index, digest };
    const { key, action } = decodeCommand(data);
    const seen = this.get(key);
    if (action.type === 'remove') this.put(key, null);
    else if (action.type === 'set' || action.expected === seen) this.put(key, action.value);
    return { checkpoint: this.checkpoint, seen };
  }

  /** One chunk for the digest, then one for each key. */
  snapshot(): Iterable<Uint8Array> {
    return encoded(this.hasStableSnapshots ? [...this.parts()] : this.parts());
  }

  private *parts(): Generator {
    yield this.checkpoint;
    yield* this.values;
  }

  restore(): Restoration {
    const chunks: Uint8Array[] = [];
    return {
      write: (chunk) => void chunks.push(chunk),
      finish: () => {
        const [checkpoint, ...values] = chunks.map((chunk): unknown =>
          JSON.parse(Buffer.from(chunk).toString()),
        );
        this.checkpoint = checkpoint as Checkpoint;
        this.values = new Map(values as [number, number][]);
      },
    };
  }

  /** Number of keys that have a value. */
  get size(): number {
    return this.values.size;
  }

  read(key: number): Observation {
    return { checkpoint: this.checkpoint, seen: this.get(key) };
  }

  private get(key: number): Value {
    return this.values.get(key) ?? null;
  }

  private put(key: number, value: Value): void {
    if (value === null) this.values.delete(key);
    else this.values.set(key, value);
  }
}

function* encoded(chunks: Iterable<unknown>): Generator<Uint8Array> {
  for (const chunk of chunks) yield Buffer.from(JSON.stringify(chunk));
}

/** One round of FNV-1a. */
function mixed(digest: number, value: number): number {
  return Math.imul(digest ^ value, 0x01000193) >>> 0;
}

/** A client's write: its number in the run, and its action on one key. */
export interface KeyCommand {
  readonly id: number;
  readonly key: number;
  readonly action: Exclude<Action, { type: 'get' }>;
}

const types = ['set', 'remove', 'compare-and-set'] as const;
const headerBytes = 18;

/** @param rest the minimum size of the encoded command, or the command of a workload that it carries */
export function encodeCommand(
  { id, key, action }: KeyCommand,
  rest: number | Uint8Array,
): Uint8Array {
  const data =
    typeof rest === 'number'
      ? Buffer.alloc(Math.max(headerBytes, rest))
      : Buffer.concat([Buffer.alloc(headerBytes), rest]);
  data.writeUInt32LE(id);
  data.writeUInt8(types.indexOf(action.type), 4);
  data.writeUInt8(key, 5);
  if ('value' in action) writeValue(data, 6, action.value);
  if ('expected' in action) writeValue(data, 12, action.expected);
  return data;
}

export function decodeCommand(data: Uint8Array): KeyCommand {
  const bytes = Buffer.from(data.buffer, data.byteOffset, data.length);
  const value = readValue(bytes, 6);
  const type = types[bytes.readUInt8(4)];
  const action: KeyCommand['action'] =
    type === 'remove'
      ? { type }
      : type === 'set'
        ? { type, value }
        : { type: 'compare-and-set', value, expected: readValue(bytes, 12) };
  return { id: bytes.readUInt32LE(), key: bytes.readUInt8(5), action };
}

export function payloadOf(data: Uint8Array): Uint8Array {
  return data.subarray(headerBytes);
}

export function withPayload(data: Uint8Array, payload: Uint8Array): Uint8Array {
  return Buffer.concat([data.subarray(0, headerBytes), payload]);
}

/** u48: the value plus 1; 0 if there is no value. */
function writeValue(data: Buffer, offset: number, value: Value): void {
  data.writeUIntLE(value === null ? 0 : value + 1, offset, 6);
}

function readValue(data: Buffer, offset: number): Value {
  const stored = data.readUIntLE(offset, 6);
  return stored === 0 ? null : stored - 1;
}
