import { isWithoutStore, nodeKinds } from '@quorate/contract';
import { limitsFeature, type SnapshotKey, SnapshotKeys, SnapshotReader } from '@quorate/kv';
import { type Deadlines, readBackup, type Restoration } from '@quorate/raft';
import { checkStates } from '@quorate/typed/internals';

/**
 * Checks all checksums of a backup and decodes all of its keys and states. The keys are not kept in
 * memory.
 * Only its application can decode the state of a custom state machine.
 * @param name what errors call the source
 */
export async function checkBackup(source: AsyncIterable<Uint8Array>, name: string) {
  const store = new SnapshotReader();
  let keys = 0;
  const { index, term, configuration, hasStore, states } = await decode(source, name, {
    write: (chunk) => void (keys += [...store.read(chunk)].length),
    finish: () => store.finish(),
  });
  const ofStore = hasStore ? { keys } : { keys: 0, hasStore };
  const content = { index, term, ...ofStore, ...(states.length > 0 && { states }) };
  return { content, configuration };
}

/**
 * Checks a backup as `checkBackup` does, and returns its keys with the prefix. Only those are kept
 * in memory.
 */
export async function keysOfBackup(
  source: AsyncIterable<Uint8Array>,
  name: string,
  prefix: string,
): Promise<Iterable<SnapshotKey>> {
  const keys = new SnapshotKeys(prefix);
  const { hasStore } = await decode(source, name, keys, keys.deadlines);
  if (hasStore) return keys.entries();
  throw new Error(
    `${name} has no keys to export: it is the backup of a cluster without the key-value store.`,
  );
}

/** The members are known only at the end of a backup, so a decoding error waits until then. */
async function decode(
  source: AsyncIterable<Uint8Array>,
  name: string,
  store: Restoration,
  deadlines?: Deadlines,
) {
  const states: (string | null)[] = [];
  let storeChunks = 0;
  const counted: Restoration = {
    write: (chunk) => {
      store.write(chunk);
      storeChunks++;
    },
    finish: () => store.finish(),
  };
  const content = checkStates(counted, (state) => states.push(state));
  const errors: unknown[] = [];
  const attempt = (step: () => void) => {
    try {
      if (errors.length === 0) step();
    } catch (error) {
      errors.push(error);
    }
  };
  const patient: Restoration = {
    write: (chunk) => attempt(() => content.write(chunk)),
    finish: () => attempt(() => content.finish()),
  };
  const info = await readBackup(source, patient, name, deadlines);
  // Just after a move to the store, a member may still have its former kind.
  const kinds = info.configuration.members.map(({ attributes }) => attributes);
  const namesStore = kinds.some(({ quorateKind }) => quorateKind === nodeKinds.store);
  const isCustom = kinds.some(isWithoutStore) && !namesStore;
  if (errors.length === 0) {
    return { ...info, states, hasStore: !(isCustom && states.includes(null)) };
  }
  // A node without a server announces no kind, and a restored snapshot has no members. So the
  // chunks are the application's, unless a member, a feature or a header shows the store.
  const hasStoreFeature = info.configuration.features?.includes(limitsFeature) === true;
  if (namesStore || (!isCustom && (hasStoreFeature || storeChunks > 0))) throw errors[0];
  return { ...info, states: [], hasStore: false };
}
