import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import type { VolumeIdentity } from '../../storage/log-store.js';
import type { SnapshotStore } from '../../storage/snapshot-store.js';
import { memorySnapshots } from '../../storage/snapshots/memory-snapshots.js';
import type { Restoration } from '../../replica/state-machine.js';
import { Words } from './cluster.js';

/** A list of words with snapshots. Each chunk is one word. */
export class KeptWords extends Words {
  snapshot(): Iterable<Uint8Array> {
    return [...this.list].map((text) => Buffer.from(text));
  }

  restore(): Restoration {
    const words: string[] = [];
    return {
      write: (chunk) => void words.push(Buffer.from(chunk).toString()),
      finish: () => void this.list.splice(0, Infinity, ...words),
    };
  }
}

/** A snapshot store in memory that tests can inspect. It reads small pieces, so that a transfer takes many messages. */
export class TestSnapshots implements SnapshotStore {
  /** The latest snapshot, taken by this node or received from a leader. */
  latest: SnapshotInfo | null = null;
  /** If set, `save` rejects with this error. */
  saveError: Error | null = null;
  private readonly store = memorySnapshots();

  async open(volume: VolumeIdentity): Promise<SnapshotInfo | null> {
    this.latest = await this.store.open(volume);
    return this.latest;
  }

  async save(meta: SnapshotMeta, chunks: Iterable<Uint8Array>): Promise<SnapshotInfo> {
    if (this.saveError !== null) throw this.saveError;
    this.latest = await this.store.save(meta, chunks);
    return this.latest;
  }

  load(snapshot: SnapshotInfo): AsyncIterable<Uint8Array> {
    return this.store.load(snapshot);
  }

  read(snapshot: SnapshotInfo, offset: number): Promise<Uint8Array> {
    return this.store.read(snapshot, offset, 100);
  }

  async receive(snapshot: SnapshotInfo, offset: number, data: Uint8Array): Promise<number> {
    const received = await this.store.receive(snapshot, offset, data);
    if (received === snapshot.bytes) this.latest = snapshot;
    return received;
  }

  close(): Promise<void> {
    return this.store.close();
  }
}
