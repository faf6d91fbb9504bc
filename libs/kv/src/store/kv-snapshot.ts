import { compareKeys } from '@quorate/contract';
import { isUtf8 } from '../platform.js';
import { LeaseRecord } from './lease-records.js';
import { HEADER_BYTES, readKey, recordEnd, valueStart } from './memory/key-record.js';
import type { Store } from './store.js';
import type { KeysClone } from './stored-keys.js';

/** The snapshot is damaged, or a later version of this program has written it. */
export class KvSnapshotError extends Error {
  constructor(what: string) {
    super(`the snapshot of the key-value store cannot be read: ${what}`);
    this.name = 'KvSnapshotError';
  }
}

/** The first byte of a snapshot without leases. Members with an older program can read it. */
const KEYS_ONLY = 2;
const WITH_LEASES = 3;
const COUNT_BYTES = 6;
/**
 * A chunk ends with the record with which it reaches this size, so a large value makes it longer. A node saves one chunk
 * in a turn of the event loop. With smaller chunks, batches of writes make the log grow about as fast as the snapshot.
 */
const CHUNK_BYTES = 512 * 1024;

const utf8 = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/**
 * Encodes the store in chunks. Nodes with the same state produce the same bytes. The first chunk is the header:
 * version u8, number of keys u48. The others contain the records of memory/key-record.ts, in key order. Integers are
 * little-endian.
 *
 * In version 3, the header ends with the number of `LeaseRecord`s, u48. They follow the keys, each chunk a JSON array.
 *
 * Takes constant time: clones share the nodes of the trees, and later writes copy the nodes that they change.
 */
export function encodeSnapshot(
  { keys, leases, locks }: Store,
  chunkBytes = CHUNK_BYTES,
): Iterable<Uint8Array> {
  return concatenated([
    [encodeHeader(keys.size, leases.recordCount + locks.requests)],
    keyChunks(keys.clone(), chunkBytes),
    leaseChunks(concatenated([leases.records(), locks.records()]), chunkBytes),
  ]);
}

function* concatenated<T>(parts: readonly Iterable<T>[]): Generator<T> {
  for (const part of parts) yield* part;
}

function encodeHeader(keys: number, leaseRecords: number): Uint8Array {
  const counts = leaseRecords === 0 ? [keys] : [keys, leaseRecords];
  const header = Buffer.allocUnsafe(1 + COUNT_BYTES * counts.length);
  header[0] = leaseRecords === 0 ? KEYS_ONLY : WITH_LEASES;
  counts.forEach((count, i) => header.writeUIntLE(count, 1 + COUNT_BYTES * i, COUNT_BYTES));
  return header;
}

function* leaseChunks(records: Iterable<LeaseRecord>, chunkBytes: number): Generator<Uint8Array> {
  let json = '';
  for (const record of records) {
    json += (json === '' ? '[' : ',') + JSON.stringify(LeaseRecord.encode(record));
    if (json.length < chunkBytes) continue;
    yield Buffer.from(`${json}]`);
    json = '';
  }
  if (json !== '') yield Buffer.from(`${json}]`);
}

function* keyChunks(keys: KeysClone, chunkBytes: number): Generator<Uint8Array> {
  let records: Buffer[] = [];
  let bytes = 0;
  for (const record of keys.records()) {
    records.push(record);
    bytes += record.length;
    if (bytes < chunkBytes) continue;
    yield Buffer.concat(records, bytes);
    records = [];
    bytes = 0;
  }
  if (records.length > 0) yield Buffer.concat(records, bytes);
  keys.close();
}

/** Decodes the chunks of a snapshot one after another. Each chunk must be as `encodeSnapshot` returned it. */
export class SnapshotReader {
  #header: Header | null = null;
  #read = 0;
  #lastKey: string | null = null;
  #leaseRecords = 0;
  readonly #leases = new Set<number>();

  constructor(private readonly onLeaseRecord?: (record: LeaseRecord) => void) {}

  /** Returns the records of the keys in the next chunk, as views of it. @throws KvSnapshotError */
  *read(chunk: Uint8Array): Generator<Buffer, void, undefined> {
    const view = Buffer.from(chunk.buffer, chunk.byteOffset, chunk.byteLength);
    if (this.#header === null) {
      this.#header = readHeader(view);
      return;
    }
    if (this.#read === this.#header.keys && this.#header.leaseRecords > 0) {
      this.#readLeases(view);
      return;
    }
    for (let at = 0; at < view.length;) {
      const record = recordAt(view, at);
      this.#checkOrder(keyOf(record));
      yield record;
      at += record.length;
    }
  }

  /** @throws KvSnapshotError if records are missing */
  finish(): void {
    if (this.#header === null) throw new KvSnapshotError('it is empty');
    const { keys, leaseRecords } = this.#header;
    if (this.#read !== keys) {
      throw new KvSnapshotError(`it has ${this.#read} keys instead of ${keys}`);
    }
    if (this.#leaseRecords === leaseRecords) return;
    throw new KvSnapshotError(
      `it has ${this.#leaseRecords} records of leases instead of ${leaseRecords}`,
    );
  }

  #readLeases(chunk: Buffer): void {
    for (const record of decodeLeaseRecords(chunk)) {
      if (record.type === 'lease') this.#leases.add(record.id);
      else if (!this.#leases.has(record.lease)) {
        throw new KvSnapshotError(`the lease ${record.lease} of a ${record.type} is missing`);
      }
      this.#leaseRecords++;
      this.onLeaseRecord?.(record);
    }
  }

  #checkOrder(key: string): void {
    this.#read++;
    if (this.#lastKey !== null && compareKeys(this.#lastKey, key) >= 0) {
      throw new KvSnapshotError(`key ${this.#read} is out of order`);
    }
    this.#lastKey = key;
  }
}

/** The numbers of the records that follow. */
interface Header {
  readonly keys: number;
  readonly leaseRecords: number;
}

function readHeader(view: Buffer): Header {
  const version = view[0];
  if (version !== KEYS_ONLY && version !== WITH_LEASES) {
    throw new KvSnapshotError(
      `it is of version ${version ?? 'none'}, but this program can only read version ${KEYS_ONLY} or ${WITH_LEASES}`,
    );
  }
  const hasLeases = version === WITH_LEASES;
  if (view.length !== 1 + COUNT_BYTES * (hasLeases ? 2 : 1)) {
    throw new KvSnapshotError('its header has a wrong length');
  }
  return {
    keys: view.readUIntLE(1, COUNT_BYTES),
    leaseRecords: hasLeases ? view.readUIntLE(1 + COUNT_BYTES, COUNT_BYTES) : 0,
  };
}

function decodeLeaseRecords(chunk: Buffer): LeaseRecord[] {
  try {
    return LeaseRecord.array().parse(JSON.parse(utf8.decode(chunk)));
  } catch {
    throw new KvSnapshotError('a record of a lease has an unknown form');
  }
}

function recordAt(view: Buffer, at: number): Buffer {
  if (at + HEADER_BYTES > view.length || recordEnd(view, at) > view.length) {
    throw new KvSnapshotError('a record is incomplete');
  }
  return view.subarray(at, recordEnd(view, at));
}

function keyOf(record: Buffer): string {
  const key = readKey(record, 0);
  // Invalid bytes become U+FFFD, so only a key with this character needs the slower check.
  if (key.includes('\ufffd') && !isUtf8(record.subarray(HEADER_BYTES, valueStart(record, 0)))) {
    throw new KvSnapshotError('a key is not valid UTF-8');
  }
  return key;
}
