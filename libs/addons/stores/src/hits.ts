import type { CallOptions, Client, Operation, Transaction } from '@quorate/client';
import { closestTtl } from '@quorate/client/internals';

/** The operations that count a hit. The first one of a window creates the key, which ends with the window. */
export function countHit(key: string, windowMs: number): Operation[] {
  return [
    { type: 'increment', key, ttlMs: closestTtl(windowMs) },
    { type: 'get', key },
  ];
}

/** Runs a transaction whose branches end with a read of the counter. */
export async function hitsAfter(
  db: Client,
  transaction: Transaction,
  options: CallOptions,
): Promise<{ succeeded: boolean; hits: number; leftMs: number }> {
  const { succeeded, results } = await db.txn(transaction, options);
  const counter = results.at(-1)?.found;
  return { succeeded, hits: Number(counter?.value), leftMs: counter?.ttlMs ?? 0 };
}
