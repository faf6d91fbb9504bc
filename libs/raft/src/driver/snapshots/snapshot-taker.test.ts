import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Entry } from '../../core/entry.js';
import type { Limits } from '../../core/options.js';
import { heldSnapshots, settle, snapshotAt } from '../test/held-snapshots.js';

function setup(limits: Partial<Limits> = {}, lastIndex = 0) {
  const { snapshots, state, saves, told, inputs, ask, done, fail, writer } = heldSnapshots(
    limits,
    lastIndex,
  );
  const { taker } = snapshots;
  const apply = async (count: number, bytes = 0) => {
    for (let i = 0; i < count; i++) {
      const data = new Uint8Array(bytes);
      const entry: Entry = { index: ++state.applied, term: 1, type: 'command', data };
      taker.applied(entry);
    }
    taker.advanced();
    await settle();
  };
  const begun = () => saves.map(({ index }) => index);
  const finish = async () => {
    await settle();
    await done(snapshotAt(saves.at(-1)!.index));
  };
  return { taker, state, told, inputs, apply, ask, begun, finish, fail, writer };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('SnapshotTaker', () => {
  it('takes a snapshot when enough entries were applied since the last one', async () => {
    const { apply, begun, finish, told } = setup({ snapshotEntries: 10 });
    await apply(9);
    expect(begun()).toEqual([]);
    await apply(1);
    await finish();
    await apply(9);
    expect(begun()).toEqual([10]);
    await apply(2);
    expect(begun()).toEqual([10, 21]);
    expect(told).toEqual(['taken 10']);
  });

  it('takes a snapshot when enough bytes were applied since the last one', async () => {
    const { apply, begun } = setup({ snapshotBytes: 1000 });
    await apply(1, 900);
    expect(begun()).toEqual([]);
    await apply(1, 900);
    expect(begun()).toEqual([2]);
  });

  it('lets the log grow with the size of a restored snapshot', async () => {
    const { taker, apply, begun } = setup({ snapshotEntries: 10, snapshotPercent: 100 });
    taker.restored({ ...snapshotAt(0), bytes: 100_000 });
    await apply(45, 1000);
    expect(begun()).toEqual([]);
    await apply(55, 1000);
    expect(begun()).toEqual([100]);
  });

  it.each([
    { writes: 100_000, snapshots: 1 },
    { writes: 1000, snapshots: 0 },
  ])(
    'takes $snapshots snapshots of a large state for 100,000 small entries in $writes writes',
    async ({ writes, snapshots }) => {
      const { taker, apply, begun, writer } = setup({ snapshotPercent: 100 });
      taker.restored({ ...snapshotAt(0), bytes: 40e6 });
      for (let step = 0; step < 100; step++) {
        writer.durableBatches += writes / 100;
        await apply(1000, 8);
      }
      expect(begun()).toHaveLength(snapshots);
    },
  );

  it('compacts a long log of small entries with one snapshot at the end of its replay', async () => {
    const { taker, apply, begun } = setup({ snapshotPercent: 100 }, 300_000);
    taker.restored({ ...snapshotAt(0), bytes: 40e6 });
    for (let step = 0; step < 3; step++) await apply(100_000, 8);
    expect(begun()).toEqual([300_000]);
  });

  it('takes one snapshot at a time, and counts entries applied meanwhile for the next one', async () => {
    const { apply, begun, finish } = setup({ snapshotEntries: 10 });
    await apply(10);
    await apply(10);
    expect(begun()).toEqual([10]);
    await finish();
    expect(begun()).toEqual([10, 20]);
  });

  it('repeats a failed snapshot with increasing delays, and reports each failure', async () => {
    const { apply, begun, fail, told, finish } = setup({ snapshotEntries: 10 });
    await apply(10);
    await fail('full');
    await apply(10);
    expect(begun()).toEqual([10]);
    vi.advanceTimersByTime(1000);
    await fail('full');
    vi.advanceTimersByTime(1999);
    expect(begun()).toEqual([10, 20]);
    vi.advanceTimersByTime(1);
    await finish();
    expect(told).toEqual(['take failed: full', 'take failed: full', 'taken 20']);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('takes a snapshot on request, and returns the same one while nothing has changed', async () => {
    const { apply, ask, begun, finish, told } = setup();
    await apply(3);
    ask('a');
    await finish();
    ask('b');
    await settle();
    expect(begun()).toEqual([3]);
    expect(told).toEqual(['taken 3', 'a got 3', 'b got 3']);
  });

  it('takes another snapshot for a request that arrives while one is being saved', async () => {
    const { apply, ask, begun, finish, told } = setup();
    await apply(3);
    ask('a');
    await apply(1);
    ask('b');
    await finish();
    await finish();
    expect(begun()).toEqual([3, 4]);
    expect(told).toEqual(['taken 3', 'a got 3', 'taken 4', 'b got 4']);
  });

  it('rejects a request when its snapshot fails', async () => {
    const { apply, ask, fail, told } = setup();
    await apply(3);
    ask('a');
    await fail('full');
    expect(told).toEqual(['take failed: full', 'a failed: full']);
  });

  it('takes no snapshot while the state is being replaced, and continues with the new state', async () => {
    const { taker, state, apply, ask, begun, finish, told } = setup({ snapshotEntries: 2 });
    state.isHeld = true;
    await apply(2);
    ask('a');
    expect(begun()).toEqual([]);
    state.isHeld = false;
    state.applied = 50;
    taker.restored(snapshotAt(50));
    await settle();
    expect(told).toEqual(['a got 50']);
    await apply(1);
    expect(begun()).toEqual([]);
    await apply(1);
    await finish();
    expect(begun()).toEqual([52]);
  });

  it('rejects all requests when it is stopped, and does nothing afterwards', async () => {
    const { taker, apply, ask, finish, told, inputs } = setup();
    await apply(3);
    ask('a');
    ask('b');
    await settle();
    taker.stop('stopped');
    await finish();
    expect(told).toEqual(['a failed: stopped', 'b failed: stopped', 'taken 3']);
    expect(inputs).toEqual([]);
    expect(vi.getTimerCount()).toBe(0);
  });
});
