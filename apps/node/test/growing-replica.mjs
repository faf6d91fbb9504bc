// An application with typed state. It does what each line of its input says, and prints the result.
import { createInterface } from 'node:readline';
import { embed, Replicated } from '@quorate/embed';
import { shapeOf } from '@quorate/test-kit';

const shapes = new Map();
const makerOf = (seed) => shapes.get(seed) ?? shapes.set(seed, shapeOf(seed).make).get(seed);

const table = new (Replicated(
  { rows: [] },
  {
    add: (state, seed, length) => state.rows.push(...Array.from({ length }, makerOf(seed))),
    load: (state, seed, length) => void (state.rows = Array.from({ length }, makerOf(seed))),
    mark: ({ rows }) => rows.forEach((row) => (row.isMarked = true)),
    push({ rows }, count, length) {
      for (let at = 0; at < count; at++) rows.push(length === 0 ? at : String(at).padEnd(length));
    },
    keep: (state, length) => void (state.rows.length = length),
  },
))();
const app = await embed({ states: { table }, timeoutMs: 120_000 });
const ballast = [];

const tasks = {
  /** Returns the number of rows at the first refusal. */
  async fill(seed) {
    for (let rows = 0; ;) {
      try {
        rows = await table.add(seed, 500);
      } catch (error) {
        if (error.code === 'quota-exceeded') return rows;
        throw error;
      }
    }
  },
  load: (seed, length) => table.load(seed, length),
  mark: () => table.mark(),
  push: (count, length) => table.push(count, length),
  keep: (length) => table.keep(length),
  count: () => table.read(({ rows }) => rows.length),
  /** Data of the application itself. */
  hold(mebibytes) {
    ballast.length = Math.min(ballast.length, mebibytes);
    while (ballast.length < mebibytes) ballast.push(Array.from({ length: 2 ** 17 }, () => 0.5));
  },
};

for await (const line of createInterface({ input: process.stdin })) {
  const [id, task, ...args] = JSON.parse(line);
  const result = await Promise.resolve(tasks[task](...args)).catch(({ code }) => code);
  console.log(`answer ${id}: ${JSON.stringify(result ?? null)}`);
}
await app.close();
