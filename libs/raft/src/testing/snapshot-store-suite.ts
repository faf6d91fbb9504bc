import assert from 'node:assert/strict';
import type { SnapshotInfo, SnapshotMeta } from '../core/snapshot.js';
import type { VolumeIdentity } from '../storage/log-store.js';
import type { SnapshotStore } from '../storage/snapshot-store.js';
import { highIndex, type SuiteCase, rejects } from './suite.js';

/**
 * Creates an empty directory or its equivalent. The returned function makes a new store on it each time it is
 * called; only one store is open at a time. The stores must be configured to keep two snapshots.
 */
export type BlankSnapshots = () => Promise<() => SnapshotStore>;

const volume: VolumeIdentity = { nodeId: 'n1', incarnation: 'i1', clusterId: 'c1' };
const other: VolumeIdentity = { nodeId: 'n2', incarnation: 'i2', clusterId: 'c1' };
const pieceBytes = 1000;

/** Tests everything that a node relies on in a snapshot store, except for its behaviour after a crash or disk corruption. */
export const snapshotStoreSuite: readonly SuiteCase<BlankSnapshots>[] = [
  {
    name: 'is empty at first',
    run: async (blank) => {
      const store = (await blank())();
      assert.equal(await store.open(volume), null);
      await store.close();
    },
  },
  {
    name: 'returns the same chunks that were saved, also when it is opened again',
    run: async (blank) => {
      const place = await blank();
      const chunks = [bytes(0), bytes(1), bytes(70_000), bytes(0), bytes(3 * 1024 * 1024)];
      const { store, snapshot } = await withSaved(place, highIndex, chunks);
      assert.deepEqual(metaOf(snapshot), metaAt(highIndex));
      assert.ok(snapshot.bytes > 3 * 1024 * 1024, 'expected `bytes` to cover all chunks');
      await checkLoads(store, snapshot, chunks);
      await store.close();
      const again = place();
      assert.deepEqual(await again.open(volume), snapshot);
      await checkLoads(again, snapshot, chunks);
      await again.close();
    },
  },
  {
    name: 'returns the latest snapshot when it is opened, and removes old ones',
    run: async (blank) => {
      const place = await blank();
      const { store, snapshot: first } = await withSaved(place, 1);
      await store.save(metaAt(2), [bytes(10)]);
      const latest = await store.save(metaAt(3), [bytes(20)]);
      await rejects(store.read(first, 0, 10), 'failed');
      await rejects(loaded(store, first), 'failed');
      await store.close();
      assert.deepEqual(await store.open(volume), latest);
      await store.close();
    },
  },
  {
    name: 'does not remove a snapshot that is being loaded or sent',
    run: async (blank) => {
      const { store, snapshot } = await withSaved(await blank(), 1, [bytes(10), bytes(11)]);
      const loading = store.load(snapshot)[Symbol.asyncIterator]();
      assert.deepEqual(plain((await loading.next()).value as Uint8Array), plain(bytes(10)));
      for (const index of [2, 3, 4]) await store.save(metaAt(index), [bytes(index)]);
      await checkLoads(store, snapshot, [bytes(10), bytes(11)]);
      assert.deepEqual(plain((await loading.next()).value as Uint8Array), plain(bytes(11)));
      assert.equal((await loading.next()).done, true, 'expected no chunk after the last');
      const sent = await store.save(metaAt(5), [bytes(5000)]);
      for (let offset = 0; offset < sent.bytes; offset += pieceBytes) {
        assert.ok((await store.read(sent, offset, pieceBytes)).length > 0, 'expected data');
        await store.save(metaAt(100 + offset), [bytes(1)]);
      }
      await store.close();
    },
  },
  {
    name: 'returns raw bytes from any offset, and none after the end',
    run: async (blank) => {
      const { store, snapshot } = await withSaved(await blank(), 1, [bytes(5000)]);
      const whole = await store.read(snapshot, 0, snapshot.bytes + 100);
      assert.equal(whole.length, snapshot.bytes);
      for (const offset of [0, 1, 999, snapshot.bytes - 1, snapshot.bytes]) {
        const piece = await store.read(snapshot, offset, 700);
        assert.deepEqual(plain(piece), plain(whole.subarray(offset, offset + 700)));
      }
      await store.close();
    },
  },
  {
    name: 'receives a snapshot from another node, which is then the latest',
    run: async (blank) => {
      const chunks = [bytes(0), bytes(2500), bytes(100)];
      const { snapshot, piece } = await sent(blank, 9, chunks);
      const { store } = await withSaved(await blank(), 5);
      for (let offset = 0; offset < snapshot.bytes; offset += pieceBytes) {
        const kept = await store.receive(snapshot, offset, piece(offset));
        assert.equal(kept, Math.min(offset + pieceBytes, snapshot.bytes));
      }
      await checkLoads(store, snapshot, chunks);
      assert.equal(await store.receive(snapshot, 0, piece(0)), snapshot.bytes);
      await store.close();
      assert.deepEqual(await store.open(volume), snapshot);
      await store.close();
    },
  },
  {
    name: 'keeps a received snapshot as the latest when an older one is saved afterwards',
    run: async (blank) => {
      const { snapshot, piece } = await sent(blank, 10, [bytes(10)]);
      const { store } = await withSaved(await blank(), 5);
      await receiveAll(store, snapshot, piece);
      // The node tolerates a store that rejects the outdated snapshot.
      await store.save(metaAt(9), [bytes(9)]).catch(() => undefined);
      await store.close();
      assert.deepEqual(await store.open(volume), snapshot);
      await store.close();
    },
  },
  {
    name: 'continues a transfer after a restart, at the offset that it returns',
    run: async (blank) => {
      const chunks = Array.from({ length: 20 }, (_, n) => bytes(400 + n));
      const { snapshot, piece } = await sent(blank, 9, chunks);
      const store = (await blank())();
      await store.open(volume);
      for (let n = 0; n < 5; n += 1) {
        await store.receive(snapshot, n * pieceBytes, piece(n * pieceBytes));
      }
      await store.close();
      assert.equal(await store.open(volume), null);
      let kept = await store.receive(snapshot, 5 * pieceBytes, piece(5 * pieceBytes));
      assert.ok(kept > 0, 'nothing was kept');
      while (kept < snapshot.bytes) {
        kept = await store.receive(snapshot, kept, piece(kept));
      }
      await checkLoads(store, snapshot, chunks);
      await store.close();
    },
  },
  {
    name: 'ignores a piece at the wrong offset, and returns the expected offset',
    run: async (blank) => {
      const { snapshot, piece } = await sent(blank, 9, [bytes(5000)]);
      const store = (await blank())();
      await store.open(volume);
      assert.equal(await store.receive(snapshot, pieceBytes, piece(pieceBytes)), 0);
      assert.equal(await store.receive(snapshot, 0, piece(0)), pieceBytes);
      assert.equal(await store.receive(snapshot, 0, piece(0)), pieceBytes);
      assert.equal(
        await store.receive(snapshot, 2 * pieceBytes, piece(2 * pieceBytes)),
        pieceBytes,
      );
      assert.equal(await store.receive(snapshot, pieceBytes, piece(pieceBytes)), 2 * pieceBytes);
      await store.close();
    },
  },
  {
    name: 'discards an incomplete transfer when a piece of another snapshot arrives',
    run: async (blank) => {
      const old = await sent(blank, 9, [bytes(5000)]);
      const { snapshot, piece } = await sent(blank, 12, [bytes(5001)]);
      const store = (await blank())();
      await store.open(volume);
      await store.receive(old.snapshot, 0, old.piece(0));
      assert.equal(await store.receive(snapshot, pieceBytes, piece(pieceBytes)), 0);
      await receiveAll(store, snapshot, piece);
      await checkLoads(store, snapshot, [bytes(5001)]);
      await store.close();
    },
  },
  {
    name: 'refuses a received snapshot that does not match its id, and keeps nothing of it',
    run: async (blank) => {
      const { snapshot, piece } = await sent(blank, 9, [bytes(5000)]);
      const wrong = (offset: number) => piece(offset).map((byte) => byte ^ (offset >> 11));
      const { store, snapshot: own } = await withSaved(await blank(), 5);
      await rejects(receiveAll(store, snapshot, wrong), 'corrupt');
      await rejects(store.receive({ ...snapshot, id: '../../x' }, 0, piece(0)), 'corrupt');
      const { id } = (await sent(blank, 9, [bytes(4999)])).snapshot;
      await rejects(receiveAll(store, { ...snapshot, id }, piece), 'corrupt');
      await store.close();
      assert.deepEqual(await store.open(volume), own);
      await receiveAll(store, snapshot, piece);
      await checkLoads(store, snapshot, [bytes(5000)]);
      await store.close();
    },
  },
  {
    name: 'keeps nothing of a snapshot whose chunks throw, and closes their iterator',
    run: async (blank) => {
      const { store, snapshot } = await withSaved(await blank(), 5);
      let ended = false;
      const broken = (function* () {
        try {
          yield bytes(1000);
          throw new Error('no more');
        } finally {
          ended = true;
        }
      })();
      await assert.rejects(store.save(metaAt(8), broken), { message: 'no more' });
      assert.ok(ended, 'expected the iterator of the chunks to be closed');
      await store.close();
      assert.deepEqual(await store.open(volume), snapshot);
      await store.save(metaAt(8), [bytes(1)]);
      await store.close();
    },
  },
  {
    name: 'belongs to one volume, and refuses to open for another',
    run: async (blank) => {
      const place = await blank();
      await (await withSaved(place, 5)).store.close();
      await rejects(place().open(other), 'foreign');
      await rejects(place().open({ ...volume, incarnation: 'i9' }), 'foreign');
      const store = place();
      assert.equal((await store.open({ ...volume, clusterId: 'c2' }))?.index, 5);
      await store.close();
    },
  },
  {
    name: 'refuses all calls after it is closed',
    run: async (blank) => {
      const { store, snapshot } = await withSaved(await blank(), 5);
      await store.close();
      await store.close();
      await rejects(store.save(metaAt(6), []), 'failed', /is not open/);
      await rejects(store.read(snapshot, 0, 1), 'failed', /is not open/);
      await rejects(store.receive(snapshot, 0, bytes(1)), 'failed', /is not open/);
      await rejects(loaded(store, snapshot), 'failed', /is not open/);
    },
  },
];

/** Test data that differs for each length and position. */
function bytes(length: number): Buffer {
  return Buffer.alloc(length).map((_, at) => (at * 7 + length) % 251) as Buffer;
}

export function metaAt(index: number): SnapshotMeta {
  const member = { id: 'n1', address: 'a:1', incarnation: 'i1', role: 'voter' as const };
  const members = [{ ...member, promote: false, attributes: { http: 'ä' } }];
  const configuration = { index: 1, members, outgoing: members, features: ['once'], replacedAt: 1 };
  return { index, term: 3, configuration };
}

function metaOf({ index, term, configuration }: SnapshotMeta): SnapshotMeta {
  return { index, term, configuration };
}

async function withSaved(place: () => SnapshotStore, index: number, chunks = [bytes(100)]) {
  const store = place();
  await store.open(volume);
  return { store, snapshot: await store.save(metaAt(index), chunks) };
}

type PieceAt = (offset: number) => Uint8Array;

/** A snapshot of another node, and a function that returns its pieces. */
async function sent(blank: BlankSnapshots, index: number, chunks: readonly Buffer[]) {
  const store = (await blank())();
  await store.open(other);
  const snapshot = await store.save(metaAt(index), chunks);
  const whole = await store.read(snapshot, 0, snapshot.bytes);
  await store.close();
  const piece: PieceAt = (offset) => whole.subarray(offset, offset + pieceBytes);
  return { snapshot, piece };
}

async function receiveAll(store: SnapshotStore, snapshot: SnapshotInfo, piece: PieceAt) {
  for (let offset = 0; offset < snapshot.bytes; offset += pieceBytes) {
    await store.receive(snapshot, offset, piece(offset));
  }
}

async function loaded(store: SnapshotStore, snapshot: SnapshotInfo): Promise<Uint8Array[]> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of store.load(snapshot)) chunks.push(chunk);
  return chunks;
}

async function checkLoads(store: SnapshotStore, snapshot: SnapshotInfo, chunks: readonly Buffer[]) {
  assert.deepEqual((await loaded(store, snapshot)).map(plain), chunks.map(plain));
}

function plain(data: Uint8Array): string {
  return Buffer.from(data).toString('latin1');
}
