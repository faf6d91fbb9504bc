import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Entry } from '../../core/entry.js';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import type { SnapshotInfo, SnapshotMeta } from '../../core/snapshot.js';
import { systemClock } from '../clock.js';
import type { Ending } from '../ending.js';
import { SnapshotTaker } from './snapshot-taker.js';

const configuration = { index: 1, members: [], outgoing: null };

function infoAt(index: number): SnapshotInfo {
  return { index, term: 1, configuration, id: `s${index}`, bytes: 1 };
}

function setup(limits: Partial<typeof defaultLimits> = {}) {
  const world = { applied: 0, isBusy: false };
  const saves: { meta: SnapshotMeta; ending: Ending<SnapshotInfo> }[] = [];
  const told: string[] = [];
  const snapshots: ConstructorParameters<typeof SnapshotTaker>[0] = {
    present: () => (world.isBusy ? null : { index: world.applied, term: 1, configuration }),
    save: (meta, ending) => void saves.push({ meta, ending }),
    taken: ({ index }) => void told.push(`taken ${index}`),
    failed: (attempt, error) => void told.push(`${attempt} failed: ${String(error)}`),
  };
  const tuning = {
    timing: defaultTiming,
    limits: { ...defaultLimits, snapshotPercent: 0, ...limits },
  };
  const taker = new SnapshotTaker(snapshots, { tuning, snapshotTurn: 0 }, systemClock);
  const apply = (count: number, bytes = 0) => {
    for (let i = 0; i < count; i++) {
      const data = new Uint8Array(bytes);
      const entry: Entry = { index: ++world.applied, term: 1, type: 'command', data };
      taker.applied(entry);
    }
    taker.look();
  };
  const ask = (name: string) =>
    taker.ask({
      done: ({ index }) => told.push(`${name} got ${index}`),
      failed: (error) => told.push(`${name} failed: ${String(error)}`),
    });
  const begun = () => saves.map(({ meta }) => meta.index);
  const finish = () => {
    const { meta, ending } = saves.at(-1)!;
    ending.done(infoAt(meta.index));
  };
  return { taker, world, saves, told, apply, ask, begun, finish };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('SnapshotTaker', () => {
  it('takes a snapshot when enough entries were applied since the last one', () => {
    const { apply, begun, finish, told } = setup({ snapshotEntries: 10 });
    apply(9);
    expect(begun()).toEqual([]);
    apply(1);
    finish();
    apply(9);
    expect(begun()).toEqual([10]);
    apply(2);
    expect(begun()).toEqual([10, 21]);
    expect(told).toEqual(['taken 10']);
  });

  it('takes a snapshot when enough bytes were applied since the last one', () => {
    const { apply, begun } = setup({ snapshotBytes: 1000 });
    apply(1, 900);
    expect(begun()).toEqual([]);
    apply(1, 900);
    expect(begun()).toEqual([2]);
  });

  it('lets the log grow with the size of a restored snapshot', () => {
    const { taker, apply, begun } = setup({ snapshotEntries: 10, snapshotPercent: 100 });
    taker.restored({ ...infoAt(0), bytes: 100_000 });
    apply(45, 1000);
    expect(begun()).toEqual([]);
    apply(55, 1000);
    expect(begun()).toEqual([100]);
  });

  it('takes one snapshot at a time, and counts entries applied meanwhile for the next one', () => {
    const { apply, begun, finish } = setup({ snapshotEntries: 10 });
    apply(10);
    apply(10);
    expect(begun()).toEqual([10]);
    finish();
    expect(begun()).toEqual([10, 20]);
  });

  it('repeats a failed snapshot with increasing delays, and reports each failure', () => {
    const { apply, begun, saves, told, finish } = setup({ snapshotEntries: 10 });
    apply(10);
    saves[0]!.ending.failed('full');
    apply(10);
    expect(begun()).toEqual([10]);
    vi.advanceTimersByTime(1000);
    saves[1]!.ending.failed('full');
    vi.advanceTimersByTime(1999);
    expect(begun()).toEqual([10, 20]);
    vi.advanceTimersByTime(1);
    finish();
    expect(told).toEqual(['take failed: full', 'take failed: full', 'taken 20']);
    expect(vi.getTimerCount()).toBe(0);
  });

  it('takes a snapshot on request, and returns the same one while nothing has changed', () => {
    const { apply, ask, begun, finish, told } = setup();
    apply(3);
    ask('a');
    finish();
    ask('b');
    expect(begun()).toEqual([3]);
    expect(told).toEqual(['taken 3', 'a got 3', 'b got 3']);
  });

  it('takes another snapshot for a request that arrives while one is being saved', () => {
    const { apply, ask, begun, finish, told } = setup();
    apply(3);
    ask('a');
    apply(1);
    ask('b');
    finish();
    finish();
    expect(begun()).toEqual([3, 4]);
    expect(told).toEqual(['taken 3', 'a got 3', 'taken 4', 'b got 4']);
  });

  it('rejects a request when its snapshot fails', () => {
    const { apply, ask, saves, told } = setup();
    apply(3);
    ask('a');
    saves[0]!.ending.failed('full');
    expect(told).toEqual(['take failed: full', 'a failed: full']);
  });

  it('takes no snapshot while the state is being replaced, and continues with the new state', () => {
    const { taker, world, apply, ask, begun, finish, told } = setup({ snapshotEntries: 2 });
    world.isBusy = true;
    apply(2);
    ask('a');
    expect(begun()).toEqual([]);
    world.isBusy = false;
    world.applied = 50;
    taker.restored(infoAt(50));
    expect(told).toEqual(['a got 50']);
    apply(1);
    expect(begun()).toEqual([]);
    apply(1);
    finish();
    expect(begun()).toEqual([52]);
  });

  it('rejects all requests when it is stopped, and does nothing afterwards', () => {
    const { taker, apply, ask, saves, told } = setup();
    apply(3);
    ask('a');
    ask('b');
    taker.stop('stopped');
    saves[0]!.ending.done(infoAt(3));
    expect(told).toEqual(['a failed: stopped', 'b failed: stopped']);
    expect(vi.getTimerCount()).toBe(0);
  });
});
