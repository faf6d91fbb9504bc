import { Reader } from '../../codec/reader.js';
import { snapshotInfo } from '../../codec/snapshot.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { RaftError } from '../../errors.js';
import type { ReadableFile } from '../../storage/files/volume-files.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import { magic } from '../../storage/snapshots/format.js';
import { SnapshotReader } from '../../storage/snapshots/snapshot-reader.js';

/** Bytes of a snapshot that are exported, or sent to a follower, in one piece. */
export const pieceBytes = 256 * 1024;

/** An exported snapshot consists of this line, the length of its description (u32), the description, and the state. */
const firstLine = Buffer.from('quorate snapshot 1\n');
const maxDescriptionBytes = 16 * 1024 * 1024;

/**
 * Yields the bytes of an exported snapshot. @throws StorageError `failed` if the store deletes the snapshot meanwhile
 */
export async function* exported(
  store: Pick<SnapshotStore, 'read'>,
  snapshot: SnapshotInfo,
): AsyncGenerator<Uint8Array> {
  yield headOf(snapshot);
  for (let offset = 0; offset < snapshot.bytes;) {
    const piece = await store.read(snapshot, offset, pieceBytes);
    offset += piece.length;
    yield piece;
  }
}

/** The number of bytes that `exported` yields. */
export function exportedBytes(snapshot: SnapshotInfo): number {
  return headOf(snapshot).length + snapshot.bytes;
}

function headOf(snapshot: SnapshotInfo): Buffer {
  const length = snapshotInfo.bytes(snapshot);
  const head = Buffer.alloc(firstLine.length + 4 + length);
  firstLine.copy(head);
  snapshotInfo.write(head, head.writeUInt32LE(length, firstLine.length), snapshot);
  return head;
}

/**
 * Reads and checks all bytes that were exported from `fileSnapshots` or `memorySnapshots`. Also accepts a snapshot file
 * of a volume, which is an export without its head.
 * @param name what errors call the source
 * @param onChunk gets the chunks as they were saved. They are valid only if the call resolves.
 * @throws RaftError `invalid-argument` if the source is not an exported snapshot; StorageError `corrupt`
 */
export async function readExport(
  source: AsyncIterable<Uint8Array>,
  name: string,
  onChunk: (chunk: Uint8Array) => void | Promise<void>,
): Promise<SnapshotInfo> {
  const bytes = new ByteSource(source, name);
  try {
    const described = (await bytes.startsWith(magic)) ? null : await readHead(bytes);
    const reader = new SnapshotReader(
      asFile(bytes, described?.snapshot.bytes),
      `the snapshot in ${name}`,
      'Use another backup.',
    );
    const found = await reader.check(onChunk);
    // The head has no checksum of its own.
    if (described !== null && !headOf(found).equals(described.head)) {
      throw bytes.invalid('has a corrupt description');
    }
    if ((await bytes.takeUpTo(1)).length > 0) throw bytes.invalid('has data after its end');
    return found;
  } finally {
    await bytes.close();
  }
}

/**
 * Reads an exported snapshot into a store, where it becomes the latest one.
 * @throws RaftError `invalid-argument` if the source is not an exported snapshot, or is incomplete; StorageError
 */
export async function imported(
  store: Pick<SnapshotStore, 'receive'>,
  source: AsyncIterable<Uint8Array>,
): Promise<SnapshotInfo> {
  const bytes = new ByteSource(source, 'source');
  const { snapshot } = await readHead(bytes);
  for (let received = 0; received < snapshot.bytes;) {
    const piece = await bytes.take(Math.min(pieceBytes, snapshot.bytes - received));
    const kept = await store.receive(snapshot, received, piece);
    // An earlier attempt may already have stored more than this piece.
    if (kept < received + piece.length) {
      throw bytes.invalid(`could only be stored up to byte ${kept}`);
    }
    received += piece.length;
  }
  return snapshot;
}

async function readHead(bytes: ByteSource): Promise<{ head: Buffer; snapshot: SnapshotInfo }> {
  const start = await bytes.take(firstLine.length);
  if (!start.equals(firstLine)) {
    throw bytes.invalid('begins with other bytes. If it is compressed, unpack it');
  }
  const length = await bytes.take(4);
  if (length.readUInt32LE() > maxDescriptionBytes) {
    throw bytes.invalid('has a description that is too long');
  }
  const description = await bytes.take(length.readUInt32LE());
  try {
    const snapshot = snapshotInfo.read(new Reader(description));
    return { head: Buffer.concat([start, length, description]), snapshot };
  } catch (cause) {
    throw bytes.invalid('has an invalid description', cause);
  }
}

/** The next `size` bytes, or all, as a file. Each read must begin within the previous one, or at its end. */
function asFile(bytes: ByteSource, size = Infinity): ReadableFile {
  let window: Buffer = Buffer.alloc(0);
  let start = 0;
  return {
    size: () => Promise.resolve(size === Infinity ? start + window.length : size),
    close: () => bytes.close(),
    async read(position, count) {
      const kept = window.subarray(position - start);
      const missing = Math.max(0, Math.min(count, size - position) - kept.length);
      window = Buffer.concat([kept, await bytes.takeUpTo(missing)]);
      start = position;
      return window.subarray(0, count);
    },
  };
}

/** Reads a stream in pieces of any length. */
class ByteSource {
  private readonly chunks: AsyncIterator<Uint8Array>;
  private rest = Buffer.alloc(0);

  constructor(
    source: AsyncIterable<Uint8Array>,
    private readonly name: string,
  ) {
    this.chunks = source[Symbol.asyncIterator]();
  }

  async take(count: number): Promise<Buffer> {
    const taken = await this.takeUpTo(count);
    if (taken.length < count) throw this.invalid('ends too early');
    return taken;
  }

  /** Consumes nothing. */
  async startsWith(prefix: Buffer): Promise<boolean> {
    const start = await this.takeUpTo(prefix.length);
    this.rest = Buffer.concat([start, this.rest]);
    return start.equals(prefix);
  }

  /** Returns fewer bytes only at the end of the stream. */
  async takeUpTo(count: number): Promise<Buffer> {
    while (this.rest.length < count) {
      const chunk = await this.chunks.next();
      if (chunk.done === true) break;
      this.rest = Buffer.concat([this.rest, chunk.value]);
    }
    const taken = this.rest.subarray(0, count);
    this.rest = this.rest.subarray(count);
    return taken;
  }

  async close(): Promise<void> {
    await this.chunks.return?.();
  }

  invalid(why: string, cause?: unknown): RaftError {
    const message = `${this.name} must be an exported snapshot, but it ${why}.`;
    return new RaftError('invalid-argument', message, {
      outcome: 'not-applied',
      retryable: false,
      cause,
    });
  }
}
