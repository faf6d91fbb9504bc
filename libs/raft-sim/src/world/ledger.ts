import type { Command, LogIndex, RaftExtensions, Restoration, StateMachine } from '@quorate/raft';
import type { Value } from '../linearizability/operation.js';
import { decodeCommand } from './command.js';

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
  private values = new Map<number, number>();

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
    return encoded([this.checkpoint, ...this.values]);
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

function* encoded(chunks: readonly unknown[]): Generator<Uint8Array> {
  for (const chunk of chunks) yield Buffer.from(JSON.stringify(chunk));
}

/** One round of FNV-1a. */
function mixed(digest: number, value: number): number {
  return Math.imul(digest ^ value, 0x01000193) >>> 0;
}
