import type { WriteOperation } from './kv-request.js';

/** The operation that undoes the write at `index`; null if that changed nothing. */
export function inverse(
  { verb, key }: WriteOperation,
  index: number,
  before: Uint8Array<ArrayBuffer> | null,
): WriteOperation | null {
  // The condition: the key is still as this write left it.
  const condition = { index: verb === 'remove' ? null : index };
  if (before !== null) return { verb: 'set', key, value: before, condition };
  return verb === 'remove' ? null : { verb: 'remove', key, condition };
}
