import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { StorageError } from '../../errors.js';
import { sliceMs } from '../effects/applier.js';
import { heldSnapshots as setup, settle, snapshotAt } from '../test/held-snapshots.js';

const snapshot = snapshotAt(9);
const data = new Uint8Array(10);

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('reading a piece of a snapshot for a follower', () => {
  const task = { type: 'read', to: 'n2', session: 7, snapshot, offset: 10 } as const;

  it('passes the piece to the core', async () => {
    const { snapshots, inputs, done } = setup();
    snapshots.perform(task);
    await done(data);
    expect(inputs).toEqual([{ ...task, type: 'snapshot-read', data }]);
  });

  it('reports a failure as an event and to the core', async () => {
    const { snapshots, inputs, told, fail } = setup();
    snapshots.perform(task);
    await fail(new Error('gone'));
    expect(inputs).toMatchObject([{ type: 'snapshot-read', data: null }]);
    expect(told).toEqual(['send failed: gone']);
  });
});

describe('receiving pieces of a snapshot from a leader', () => {
  it('stores them one at a time', async () => {
    const { snapshots, inputs, done, pending } = setup();
    snapshots.perform({ type: 'store', snapshot, offset: 0, data });
    snapshots.perform({ type: 'store', snapshot, offset: 10, data });
    expect(await pending()).toEqual(['receive 0']);
    await done(10);
    expect(await pending()).toEqual(['receive 10']);
    await done(20);
    const received = inputs.map((input) => input.type === 'snapshot-stored' && input.received);
    expect(received).toEqual([10, 20]);
  });

  it('reports zero bytes to the core when a piece cannot be stored', async () => {
    const { snapshots, inputs, told, fail } = setup();
    snapshots.perform({ type: 'store', snapshot, offset: 20, data });
    await fail(new StorageError('corrupt', 'it is not what its id says'));
    expect(inputs).toMatchObject([{ type: 'snapshot-stored', received: 0 }]);
    expect(told).toEqual(['receive failed: it is not what its id says']);
  });
});

describe('while log writes are in flight', () => {
  function withWriteInFlight() {
    const held = setup();
    let end!: (isDurable: boolean) => void;
    const ended = new Promise<boolean>((resolve) => (end = resolve));
    held.writer.whenDurable = () => ended;
    held.state.applied = 5;
    held.ask('a');
    held.snapshots.perform({ type: 'store', snapshot, offset: 0, data });
    return { ...held, end };
  }

  it('no snapshot is saved or received, so that the log on disk is never older than a snapshot', async () => {
    const { pending, end } = withWriteInFlight();
    expect(await pending()).toEqual([]);
    end(true);
    expect(await pending()).toEqual(['save 5', 'receive 0']);
  });

  it('a node that stops saves and receives nothing afterwards', async () => {
    const { snapshots, told, pending, end } = withWriteInFlight();
    end(false);
    snapshots.stop('stopped');
    await snapshots.idle();
    expect(await pending()).toEqual([]);
    expect(told).toEqual(['a failed: stopped']);
  });
});

describe('restoring a snapshot', () => {
  it('passes each chunk to the state machine, and finishes after the last', async () => {
    const { snapshots, state, told, done, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    expect(told).toEqual(['restoring']);
    await done(data);
    await done(new Uint8Array(3));
    expect(state.finished).toBe(0);
    expect(await pending()).toEqual(['load 9']);
    await done(null);
    expect(state.chunks).toEqual([10, 3]);
    expect(told).toEqual(['restoring', 'restored 9']);
  });

  it.each([
    ['quick chunks share a turn of the event loop', 0, 0],
    ['slow chunks let the event loop run', sliceMs, 100],
  ])('%s', async (_name, chunkMs, turns) => {
    const { snapshots, state, clock } = setup();
    let now = 0;
    vi.spyOn(clock, 'now').mockImplementation(() => now);
    const soon = vi.spyOn(clock, 'soon');
    snapshots.options.store.load = async function* () {
      for (let chunk = 0; chunk < 100; chunk++) {
        now += chunkMs;
        yield await Promise.resolve(data);
      }
    };
    snapshots.perform({ type: 'restore', snapshot });
    await vi.runAllTimersAsync();
    expect(state.chunks).toHaveLength(100);
    expect(soon).toHaveBeenCalledTimes(turns);
  });

  it('is cancelled when a newer snapshot has to be restored', async () => {
    const { snapshots, state, told, closedLoads, done } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    snapshots.perform({ type: 'restore', snapshot: { ...snapshot, index: 12 } });
    await done(null);
    expect(state.finished).toBe(0);
    await done(null);
    expect(state.finished).toBe(1);
    expect(told).toEqual(['restoring', 'restoring', 'restored 12']);
    expect(closedLoads).toEqual([9, 12]);
  });

  it('starts again from the beginning when the disk fails', async () => {
    const { snapshots, state, told, done, fail } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    await done(data);
    await fail(new Error('EIO'));
    vi.advanceTimersByTime(1000);
    await done(data);
    await done(null);
    expect(state.chunks).toEqual([10]);
    expect(told).toEqual(['restoring', 'restore failed: EIO', 'restored 9']);
  });

  it('stops the node if the snapshot is damaged', async () => {
    const { snapshots, told, fail, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    await fail(new StorageError('corrupt', 'snapshot 9 is damaged'));
    vi.advanceTimersByTime(60_000);
    expect(told).toContain('the snapshot of a leader failed: StorageError: snapshot 9 is damaged');
    expect(await pending()).toEqual([]);
  });

  it('stops the node if the state machine throws', async () => {
    const { snapshots, state, told, done } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    state.refuses = true;
    await done(data);
    expect(told.at(-1)).toBe('the snapshot of a leader failed: Error: cannot be read');
  });

  it('delays a requested snapshot until the state is restored', async () => {
    const { snapshots, told, ask, done, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    ask('a');
    expect(await pending()).toEqual(['load 9']);
    await done(null);
    expect(told).toEqual(['restoring', 'restored 9', 'a got 9']);
  });

  it('is cancelled when the node stops', async () => {
    const { snapshots, state, told, closedLoads, done } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    snapshots.stop('stopped');
    state.refuses = true;
    await done(data);
    expect(closedLoads).toEqual([9]);
    expect(told).toEqual(['restoring']);
  });

  it('is not repeated when a newer snapshot arrives after the disk has failed', async () => {
    const { snapshots, fail, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    await fail(new Error('EIO'));
    snapshots.perform({ type: 'restore', snapshot: snapshotAt(12) });
    vi.advanceTimersByTime(1000);
    expect(await pending()).toEqual(['load 12']);
  });
});

describe('taking a snapshot', () => {
  it('saves the state, and reports the snapshot to the core', async () => {
    const { inputs, told, saves, ask, done } = setup();
    ask('a');
    await done(snapshot);
    expect(saves).toMatchObject([{ chunks: [10] }]);
    expect(told).toEqual(['taken 9', 'a got 9']);
    expect(inputs).toEqual([{ type: 'snapshot-taken', snapshot }]);
  });

  it('is repeated when the state machine throws', async () => {
    const { state, told, ask, pending } = setup();
    state.applied = 5;
    state.refuses = true;
    ask('a');
    await settle();
    expect(told).toEqual(['take failed: not now', 'a failed: not now']);
    state.refuses = false;
    vi.advanceTimersByTime(1000);
    expect(await pending()).toEqual(['save 5']);
  });
});

it('a stopped node is idle only when the stores have ended all operations', async () => {
  const { snapshots, ask, done } = setup();
  snapshots.perform({ type: 'compact', upTo: 5, keepAfter: 5 });
  ask('a');
  await settle();
  snapshots.stop('stopped');
  const idle = vi.fn();
  void snapshots.idle().then(idle);
  await done();
  expect(idle).not.toHaveBeenCalled();
  await done(snapshot);
  expect(idle).toHaveBeenCalled();
});

describe('compacting the log', () => {
  it('continues with the latest request when the previous compaction has succeeded or failed', async () => {
    const { snapshots, told, done, fail, pending } = setup();
    for (const upTo of [5, 10, 15]) snapshots.perform({ type: 'compact', upTo, keepAfter: upTo });
    expect(await pending()).toEqual(['compact 5']);
    await fail(new Error('EIO'));
    expect(await pending()).toEqual(['compact 15']);
    await done();
    expect(await pending()).toEqual([]);
    expect(told).toEqual(['compact failed: EIO']);
  });
});
