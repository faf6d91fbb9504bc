import type { CallOptions, Client, Operation, Transaction } from '@quorate/client';
import { closestTtl } from '@quorate/client/internals';

/** Returns the operations that count a hit. The first hit of a window creates the counter, which expires with the window. */
export function countHit(key: string, windowMs: number): Operation[] {
  return [
    { type: 'increment', key, ttlMs: closestTtl(windowMs) },
    { type: 'get', key },
  ];
}

/** Runs a transaction and returns the counter. The last operation of each branch must read the counter. */
export async function counterAfter(
  db: Client,
  transaction: Transaction,
  options: CallOptions,
): Promise<{ succeeded: boolean; hits: number; leftMs: number }> {
  const { succeeded, results } = await db.txn(transaction, options);
  const counter = results.at(-1)?.found;
  return { succeeded, hits: Number(counter?.value), leftMs: counter?.ttlMs ?? 0 };
}
