// The samples of docs/applications/typed-state.md and docs/applications/releases.md.
import { embed, Replicated } from 'quorate/embed';

const empty: Record<string, number> = {};

export class Stock extends Replicated(empty, {
  add: (state, sku: string, n: number) => (state[sku] = (state[sku] ?? 0) + n),
  take(state, sku: string, n: number) {
    state[sku] = (state[sku] ?? 0) - n;
    if (state[sku] < 0) throw new Error(`too few of ${sku}`); // undoes the line above
  },
}) {}

export async function use() {
  const stock = new Stock();
  const app = await embed({ states: { stock } });
  await stock.add('x', 5); // 5
  await stock.take('x', 2);
  const left = await stock.read((state) => state.x); // 3
  await app.close();
  return left;
}

const noItems: Record<string, { count: number; reserved: number }> = {};

export class Warehouse extends Replicated(
  { items: noItems },
  { reserve: ({ items }, sku: string) => items[sku] && ++items[sku].reserved },
  {
    migrations: {
      // The first release stored { counts: { x: 5 } }, and cannot work without it.
      1: {
        stopsOlderPrograms: true,
        migrate(state: { items: object; counts?: Record<string, number> }) {
          for (const [sku, count] of Object.entries(state.counts ?? {})) {
            Object.assign(state.items, { [sku]: { count } });
          }
          delete state.counts;
        },
      },
      // The second release would add items without `reserved`.
      2: {
        stopsOlderPrograms: true,
        migrate: ({ items }) => Object.values(items).forEach((item) => (item.reserved = 0)),
      },
    },
  },
) {}
