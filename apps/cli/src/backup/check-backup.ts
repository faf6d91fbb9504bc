import { createReadStream } from 'node:fs';
import { SnapshotReader } from '@quorate/kv';
import { readBackup } from '@quorate/raft';
import { checkStates } from '@quorate/raft/internals';

/**
 * Checks all checksums of a backup and decodes all of its keys and states. The keys are not kept in memory.
 * @param name what errors call the source
 */
export async function checkBackup(source: AsyncIterable<Uint8Array>, name: string) {
  const store = new SnapshotReader();
  let keys = 0;
  const states: (string | null)[] = [];
  const ofStore = {
    write: (chunk: Uint8Array) => void (keys += [...store.read(chunk)].length),
    finish: () => store.finish(),
  };
  const all = checkStates(ofStore, (state) => states.push(state));
  const { index, term, configuration } = await readBackup(source, all, name);
  return { content: { index, term, keys, ...(states.length > 0 && { states }) }, configuration };
}

/** Checks only the checksums, which costs little more than reading the file. */
export async function checkChecksums(path: string): Promise<void> {
  const ignore = () => undefined;
  await readBackup(createReadStream(path), { write: ignore, finish: ignore }, path);
}
