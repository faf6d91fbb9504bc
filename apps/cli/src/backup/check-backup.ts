import { createReadStream } from 'node:fs';
import { SnapshotReader } from '@quorate/kv';
import { readBackup } from '@quorate/raft';

/**
 * Checks all checksums of a backup and decodes all of its keys, without keeping them in memory.
 * @param name what errors call the file
 */
export async function checkBackup(path: string, name = path) {
  const store = new SnapshotReader();
  let keys = 0;
  const state = {
    write: (chunk: Uint8Array) => void (keys += [...store.read(chunk)].length),
    finish: () => store.finish(),
  };
  const { index, term } = await readBackup(createReadStream(path), state, name);
  return { index, term, keys };
}
