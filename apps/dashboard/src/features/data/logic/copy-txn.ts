import type { TxnOperation, TxnRequest } from '@quorate/contract';
import { bytesOf } from './key-state.js';
import { type Shown, lifetimeToWrite } from './kv-request.js';

export type CopyVerb = 'Rename' | 'Duplicate';

/** A transaction that applies only while `from` is as it was found, and `to` does not exist. */
export function copyTxn(verb: CopyVerb, from: string, to: string, found: Shown): TxnRequest {
  const value = bytesOf(found.value).toBase64();
  const lifetime = lifetimeToWrite(found);
  const set: TxnOperation = { type: 'set', key: to, value, encoding: 'base64', ...lifetime };
  return {
    if: [
      { key: from, index: found.index },
      { key: to, exists: false },
    ],
    // The removal comes first, because the lease may be full.
    then: verb === 'Rename' ? [{ type: 'remove', key: from }, set] : [set],
  };
}
