import type { SnapshotInfo, SnapshotMeta } from '../../src/core/snapshot.js';

/** Small enough that every snapshot needs several chunks. */
const chunkBytes = 8;

/** The snapshot store of a simulated server: its snapshots and the one that it is receiving. */
export class TestSnapshots {
  latest: SnapshotInfo | null = null;
  private content = Buffer.alloc(0);
  /** The content of the snapshots that this server has taken, by id. */
  private readonly taken = new Map<string, Buffer>();
  private incoming = { id: '', content: Buffer.alloc(0) };

  constructor(private readonly owner: string) {}

  /** @param state the applied commands */
  save(meta: SnapshotMeta, state: readonly string[]): SnapshotInfo {
    this.content = Buffer.from(JSON.stringify(state));
    const id = `${this.owner}-${meta.index}`;
    this.latest = { ...meta, id, bytes: this.content.length };
    this.taken.set(id, this.content);
    return this.latest;
  }

  removeOlder(): void {
    this.taken.clear();
  }

  load(): readonly string[] {
    if (this.latest === null) return [];
    return JSON.parse(this.content.toString()) as readonly string[];
  }

  /** Reads one chunk; null when the snapshot was removed. */
  read({ id }: SnapshotInfo, offset: number): Uint8Array | null {
    const content = id === this.latest?.id ? this.content : this.taken.get(id);
    return content?.subarray(offset, offset + chunkBytes) ?? null;
  }

  /** Stores a chunk if it continues the received part. Returns the size of the received part. */
  receive(snapshot: SnapshotInfo, offset: number, data: Uint8Array): number {
    if (this.incoming.id !== snapshot.id) {
      this.incoming = { id: snapshot.id, content: Buffer.alloc(0) };
    }
    const { content } = this.incoming;
    if (offset === content.length) this.incoming.content = Buffer.concat([content, data]);
    const received = this.incoming.content.length;
    if (received === snapshot.bytes && snapshot.index > (this.latest?.index ?? 0)) {
      this.latest = snapshot;
      this.content = this.incoming.content;
    }
    return received;
  }
}
