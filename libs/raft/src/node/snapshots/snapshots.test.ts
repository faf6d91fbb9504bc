import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Input } from '../../core/input.js';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { StorageError } from '../../errors.js';
import { systemClock } from '../clock.js';
import type { Ending } from '../ending.js';
import { Snapshots } from './snapshots.js';

const snapshot: SnapshotInfo = {
  index: 9,
  term: 2,
  configuration: { index: 1, members: [], outgoing: null },
  id: 's9',
  bytes: 30,
};
const data = new Uint8Array(10);

/** Snapshots with stores whose operations wait until the test completes them. */
function setup() {
  const work: { readonly name: string; readonly ending: Ending<never> }[] = [];
  const begin = (name: string, ending: Ending<never>) => void work.push({ name, ending });
  const state = { chunks: [] as number[], finished: 0, refuses: false, logIsDurable: true };
  const waiting: (() => void)[] = [];
  const told: string[] = [];
  const inputs: Input[] = [];
  const io: ConstructorParameters<typeof Snapshots>[0] = {
    idle: () => Promise.resolve(),
    image: () => {
      if (state.refuses) throw new Error('not now');
      return [data];
    },
    replace: () => {
      const chunks: number[] = [];
      return {
        write: (chunk) => {
          if (state.refuses) throw new Error('cannot be read');
          chunks.push(chunk.length);
        },
        finish: () => {
          state.chunks = chunks;
          state.finished++;
        },
      };
    },
    save: (meta, chunks, ending) => {
      for (const chunk of chunks) told.push(`chunk of ${chunk.length}`);
      begin(`save ${meta.index}`, ending);
    },
    load: ({ index }) => ({
      next: (ending) => begin(`load ${index}`, ending),
      cancel: () => told.push(`cancelled ${index}`),
    }),
    read: (_snapshot, offset, ending) => begin(`read ${offset}`, ending),
    readEntries: (from, _maxBytes, ending) => begin(`read entries ${from}`, ending),
    receive: (_snapshot, offset, _data, ending) => begin(`receive ${offset}`, ending),
    compact: (upTo, ending) => begin(`compact ${upTo}`, ending),
  };
  const driver: ConstructorParameters<typeof Snapshots>[1] = {
    tuning: { timing: defaultTiming, limits: defaultLimits },
    snapshotTurn: 0,
    neverReplayUpTo: 0,
    snapshotMeta: () => ({ ...snapshot, index: 5 }),
    step: (input) => void inputs.push(input),
    tell: (event) => {
      if (event.type === 'snapshot-failed') told.push(`${event.attempt} failed: ${event.error}`);
    },
    holdState: () => void told.push('restoring'),
    stateRestored: ({ index }) => void told.push(`restored ${index}`),
    fail: (what, cause) => void told.push(`${what} failed: ${String(cause)}`),
  };
  const writer = {
    whenDurable: (act: () => void) => (state.logIsDurable ? act() : void waiting.push(act)),
  };
  const clock = { ...systemClock, soon: (fire: () => void) => void setTimeout(fire, 0) };
  const snapshots = new Snapshots(io, driver, writer, clock);
  /** Completes the oldest operation. */
  const done = (value?: unknown) => {
    work.shift()!.ending.done(value as never);
    vi.advanceTimersByTime(0);
  };
  const fail = (error: unknown) => work.shift()!.ending.failed(error);
  const pending = () => work.map(({ name }) => name);
  const logIsDurable = () => {
    state.logIsDurable = true;
    for (const act of waiting.splice(0)) act();
  };
  return { snapshots, state, told, inputs, done, fail, pending, logIsDurable };
}

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe('reading a piece of a snapshot for a follower', () => {
  const task = { type: 'read', to: 'n2', session: 7, snapshot, offset: 10 } as const;

  it('passes the piece to the core', () => {
    const { snapshots, inputs, done } = setup();
    snapshots.perform(task);
    done(data);
    expect(inputs).toEqual([{ ...task, type: 'snapshot-read', data }]);
  });

  it('reports a failure as an event and to the core', () => {
    const { snapshots, inputs, told, fail } = setup();
    snapshots.perform(task);
    fail(new Error('gone'));
    expect(inputs).toMatchObject([{ type: 'snapshot-read', data: null }]);
    expect(told).toEqual(['send failed: gone']);
  });
});

describe('receiving pieces of a snapshot from a leader', () => {
  it('stores them one at a time', () => {
    const { snapshots, inputs, done, pending } = setup();
    snapshots.perform({ type: 'store', snapshot, offset: 0, data });
    snapshots.perform({ type: 'store', snapshot, offset: 10, data });
    expect(pending()).toEqual(['receive 0']);
    done(10);
    expect(pending()).toEqual(['receive 10']);
    done(20);
    const received = inputs.map((input) => input.type === 'snapshot-stored' && input.received);
    expect(received).toEqual([10, 20]);
  });

  it('reports zero bytes to the core when a piece cannot be stored', () => {
    const { snapshots, inputs, told, fail } = setup();
    snapshots.perform({ type: 'store', snapshot, offset: 20, data });
    fail(new StorageError('corrupt', 'it is not what its id says'));
    expect(inputs).toMatchObject([{ type: 'snapshot-stored', received: 0 }]);
    expect(told).toEqual(['receive failed: it is not what its id says']);
  });
});

describe('while log writes are in flight', () => {
  it('no snapshot is saved or received, so that the log on disk is never older than a snapshot', () => {
    const { snapshots, state, pending, logIsDurable } = setup();
    state.logIsDurable = false;
    snapshots.ask({ done: () => undefined, failed: () => undefined });
    snapshots.perform({ type: 'store', snapshot, offset: 0, data });
    expect(pending()).toEqual([]);
    logIsDurable();
    expect(pending()).toEqual(['save 5', 'receive 0']);
  });
});

describe('restoring a snapshot', () => {
  it('passes one chunk at a time to the state machine, and yields to the event loop in between', () => {
    const { snapshots, state, told, done, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    expect(told).toEqual(['restoring']);
    done(data);
    done(new Uint8Array(3));
    expect(state.finished).toBe(0);
    expect(pending()).toEqual(['load 9']);
    done(null);
    expect(state.chunks).toEqual([10, 3]);
    expect(told).toEqual(['restoring', 'restored 9']);
  });

  it('is cancelled when a newer snapshot has to be restored', () => {
    const { snapshots, state, told, done } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    snapshots.perform({ type: 'restore', snapshot: { ...snapshot, index: 12 } });
    done(null);
    expect(state.finished).toBe(0);
    done(null);
    expect(state.finished).toBe(1);
    expect(told).toEqual(['restoring', 'restoring', 'cancelled 9', 'restored 12']);
  });

  it('starts again from the beginning when the disk fails', () => {
    const { snapshots, state, told, done, fail } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    done(data);
    fail(new Error('EIO'));
    vi.advanceTimersByTime(1000);
    done(data);
    done(null);
    expect(state.chunks).toEqual([10]);
    expect(told).toEqual(['restoring', 'restore failed: EIO', 'restored 9']);
  });

  it('stops the node if the snapshot is damaged', () => {
    const { snapshots, told, fail, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    fail(new StorageError('corrupt', 'snapshot 9 is damaged'));
    vi.advanceTimersByTime(60_000);
    expect(told).toContain('the snapshot of a leader failed: StorageError: snapshot 9 is damaged');
    expect(pending()).toEqual([]);
  });

  it('stops the node if the state machine throws', () => {
    const { snapshots, state, told, done } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    state.refuses = true;
    done(data);
    expect(told.at(-1)).toBe('the snapshot of a leader failed: Error: cannot be read');
  });

  it('delays a requested snapshot until the state is restored', () => {
    const { snapshots, done, pending } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    snapshots.ask({ done: () => undefined, failed: () => undefined });
    expect(pending()).toEqual(['load 9']);
    done(null);
    expect(pending()).toEqual(['save 5']);
  });

  it('is cancelled when the node stops', () => {
    const { snapshots, told, done } = setup();
    snapshots.perform({ type: 'restore', snapshot });
    snapshots.stop('stopped');
    done(null);
    expect(told).toEqual(['restoring', 'cancelled 9']);
  });
});

describe('taking a snapshot', () => {
  it('saves the state, and reports the snapshot to the core', () => {
    const { snapshots, inputs, told, done } = setup();
    snapshots.ask({ done: ({ index }) => told.push(`got ${index}`), failed: () => undefined });
    done(snapshot);
    expect(told).toEqual(['chunk of 10', 'got 9']);
    expect(inputs).toEqual([{ type: 'snapshot-taken', snapshot }]);
  });

  it('is repeated when the state machine throws', () => {
    const { snapshots, state, told, pending } = setup();
    state.refuses = true;
    snapshots.ask({ done: () => undefined, failed: (error) => told.push(String(error)) });
    vi.advanceTimersByTime(0);
    expect(told).toEqual(['take failed: not now', 'Error: not now']);
    state.refuses = false;
    vi.advanceTimersByTime(1000);
    expect(pending()).toEqual(['save 5']);
  });
});

describe('compacting the log', () => {
  it('continues with the latest request when the previous compaction has succeeded or failed', () => {
    const { snapshots, told, done, fail, pending } = setup();
    for (const upTo of [5, 10, 15]) snapshots.perform({ type: 'compact', upTo, keepAfter: upTo });
    expect(pending()).toEqual(['compact 5']);
    fail(new Error('EIO'));
    expect(pending()).toEqual(['compact 15']);
    done();
    expect(pending()).toEqual([]);
    expect(told).toEqual(['compact failed: EIO']);
  });
});
