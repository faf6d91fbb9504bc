import { eventually } from '@quorate/test-kit';
import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect } from 'vitest';
import {
  Bookings,
  Cluster,
  contentOf,
  makeLeader,
  type Member,
  set,
  Stock,
} from './test/cluster.js';

/** Each member has the code of other states. */
const programs = {
  both: () => ({ stock: new Stock(), bookings: new Bookings() }),
  stock: () => ({ stock: new Stock() }),
  plain: () => ({}),
};
type Id = keyof typeof programs;
type Running = Member & { readonly stock?: Stock; readonly bookings?: Bookings };

const ids = Object.keys(programs) as Id[];
const rounds = fc.array(
  fc.record({
    fault: fc.constantFrom('restart', 'snapshot', 'lead', 'snapshot and restart'),
    at: fc.constantFrom(...ids),
    item: fc.constantFrom('a', 'b', 'c'),
    length: fc.constantFrom(0, 10, 20_000, 40_000),
  }),
  { minLength: 6, maxLength: 12 },
);

test.prop([rounds], { numRuns: runs(2), endOnFailure: true })(
  'two states and the store apply each call once and stay the same on all members, through restarts, snapshots and new leaders',
  async (all) => {
    const cluster = new Cluster(...ids);
    cluster.quotaBytes = 150_000;
    const members = {} as Record<Id, Running>;
    const start = async (id: Id) => {
      const states = programs[id]();
      members[id] = { ...(await cluster.start(id, states)), ...states };
    };
    await Promise.all(ids.map(start));
    const items = new Map<string, number>();

    for (const [round, { fault, at, item, length }] of all.entries()) {
      const key = `round ${round}`;
      // A call that a fault has ended is sent again with its key.
      const calls = [
        () => members.both.stock!.withKey(key).add(1),
        () => members.stock.stock!.withKey(key).add(1),
        () => members.both.bookings!.withKey(key).book(round),
        () => set(members.plain, 'key', 1, key),
        () =>
          members.stock.stock!.put(item, length).then(
            () => items.set(item, length),
            (error: unknown) => expect(error).toMatchObject({ code: 'quota-exceeded' }),
          ),
      ].map((call) => eventually(call));
      if (fault.includes('snapshot')) {
        await members[at].node.barrier().then(() => members[at].node.snapshot());
      }
      if (fault.includes('restart')) await start(at);
      if (fault === 'lead') await makeLeader(members[at]);
      await Promise.all(calls);
    }

    const { stock, bookings, machine } = members.both;
    expect(await stock!.read(({ count }) => count)).toBe(all.length);
    expect(await bookings!.read(({ seats }) => seats)).toEqual([...all.keys()]);
    const stored = await stock!.read((state) => [...state.items].map(([k, v]) => [k, v.length]));
    expect(stored).toEqual([...items]);
    expect(machine.store.keys.get('key')?.version).toBe(all.length);
    const contents = await Promise.all(ids.map((id) => contentOf(members[id])));
    expect(new Set(contents).size).toBe(1);
    for (const id of ids) expect(members[id].machine.store.quota).toEqual(machine.store.quota);
    await Promise.all(ids.map((id) => members[id].node.close()));
  },
);
