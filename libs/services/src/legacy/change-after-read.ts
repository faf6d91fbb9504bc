import { errorBody, HttpError } from '@quorate/http';
import { type Condition, type ConditionMissed, isMet, type KeyChanged } from '@quorate/kv';
import type { Proposed } from '@quorate/raft';
import { conditionFailed } from '../requests/kv-answers.js';

const MAX_ATTEMPTS = 20;

/**
 * A write with a condition, for a cluster without the feature `key-updates`, whose members can only compare one index.
 * Checks the condition here, and writes unless the key has changed since it was read. Repeats both steps if it has.
 * @param read resolves with the index of the entry that last wrote the key; null if the key does not exist
 * @param changeAt writes if the key still has this index
 */
export async function changeAfterRead(
  key: string,
  condition: Condition,
  read: Promise<number | null>,
  changeAt: (index: number | null) => Promise<Proposed<KeyChanged> | ConditionMissed>,
): Promise<Proposed<KeyChanged>> {
  let found = await read;
  for (let attempts = 0; attempts < MAX_ATTEMPTS; attempts++) {
    if (!isMet(condition, found)) throw conditionFailed(key, found);
    const change = await changeAt(found);
    if (!('found' in change)) return change;
    ({ found } = change);
  }
  const message = `Other clients have changed the key '${key}' too often meanwhile. Nothing was changed. Try again.`;
  throw new HttpError(503, errorBody('contended', message, { retryable: true }));
}
