// The code of the first sections of docs/raft.md.
import { fromEnvironment, type Leading, type RaftNode, replicate, Replicated } from '@quorate/raft';

// #region state
const empty: Record<string, number> = {};

export class Stock extends Replicated(empty, {
  add: (state, sku: string, n: number) => (state[sku] = (state[sku] ?? 0) + n),
  take(state, sku: string, n: number) {
    state[sku] = (state[sku] ?? 0) - n;
    if (state[sku] < 0) throw new Error(`too few of ${sku}`); // undoes the line above
  },
}) {}
// #endregion

export async function use() {
  // #region use
  const stock = new Stock();
  const node = await replicate(stock, fromEnvironment());
  await stock.add('x', 5); // 5
  await stock.take('x', 2);
  const left = await stock.read((state) => state.x); // 3
  await node.close();
  // #endregion
  return left;
}

export async function jobs(
  node: RaftNode<unknown>,
  sendInvoices: () => Promise<void>,
  followQueue: (leading: Leading) => Promise<void>,
) {
  // #region jobs
  if (await node.once('invoices 2030-01-31')) await sendInvoices();
  await node.whileLeading(({ signal, token }) => followQueue({ signal, token }));
  // #endregion
}
