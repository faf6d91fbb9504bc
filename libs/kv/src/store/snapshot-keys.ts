import { Deadlines, type Restoration } from '@quorate/raft';
import { keyDeadline, leaseDeadline } from './deadline-names.js';
import { SnapshotReader } from './kv-snapshot.js';
import { readKey, recordEnd, valueStart } from './memory/key-record.js';

/** A key of a snapshot. */
export interface SnapshotKey {
  readonly key: string;
  readonly value: Uint8Array;
  /** The time that the key, or its lease, had left. */
  readonly ttlMs?: number;
}

/** Checks a whole snapshot without building a store, and keeps only the keys with a prefix. */
export class SnapshotKeys implements Restoration {
  /** For the Raft library to fill, because it saves the deadlines beside the store's snapshot. */
  readonly deadlines = new Deadlines();
  /** The records of the kept keys, one buffer for each chunk. */
  readonly #chunks: Buffer[] = [];
  readonly #leaseOfKey = new Map<string, number>();
  readonly #reader = new SnapshotReader((record) => {
    if (record.type === 'key' && record.key.startsWith(this.prefix)) {
      this.#leaseOfKey.set(record.key, record.lease);
    }
  });

  constructor(private readonly prefix: string) {}

  write(chunk: Uint8Array): void {
    const records = [...this.#reader.read(chunk)];
    const kept = records.filter((record) => readKey(record, 0).startsWith(this.prefix));
    this.#chunks.push(Buffer.concat(kept));
  }

  finish(): void {
    this.#reader.finish();
  }

  /** Yields the keys in order. Call it after `finish`. */
  *entries(): Generator<SnapshotKey, void, undefined> {
    for (const chunk of this.#chunks) {
      for (let at = 0; at < chunk.length; at = recordEnd(chunk, at)) {
        const key = readKey(chunk, at);
        const value = chunk.subarray(valueStart(chunk, at), recordEnd(chunk, at));
        const ttlMs = this.#leftMs(key);
        yield ttlMs === undefined ? { key, value } : { key, value, ttlMs };
      }
    }
  }

  #leftMs(key: string): number | undefined {
    const lease = this.#leaseOfKey.get(key);
    if (lease === undefined) return this.deadlines.leftMs(keyDeadline(key));
    return this.deadlines.leftMs(leaseDeadline(lease)) ?? 0;
  }
}
