import type { SnapshotStore } from '@quorate/raft';

const leastPieceBytes = 100;
const mostPieces = 8;

/** Makes a store read pieces so small that most snapshot transfers need several, but at most 8. Returns the same store. */
export function withSmallPieces(store: SnapshotStore): SnapshotStore {
  const read = store.read.bind(store);
  store.read = (snapshot, offset) =>
    read(snapshot, offset, Math.max(leastPieceBytes, Math.ceil(snapshot.bytes / mostPieces)));
  return store;
}
