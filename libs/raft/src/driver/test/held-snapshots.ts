import { vi } from 'vitest';
import { messageOf } from '../../any-error.js';
import type { Input } from '../../core/input.js';
import { defaultLimits, defaultTiming, type Limits } from '../../core/options.js';
import type { RaftCore } from '../../core/raft-core.js';
import type { SnapshotInfo } from '../../core/snapshot.js';
import { memorySnapshots } from '../../storage/snapshots/memory-snapshots.js';
import type { Settle } from '../calls/call.js';
import { systemClock } from '../clock.js';
import type { NodeContext } from '../context.js';
import { Snapshots } from '../snapshots/snapshots.js';
import type { SnapshotMachine } from '../../replica/state-machine.js';

export function snapshotAt(index: number): SnapshotInfo {
  const configuration = { index: 1, members: [], outgoing: null };
  return { index, term: 2, configuration, id: `s${index}`, bytes: 30 };
}

/** Runs all work that does not wait for a later time or for a store. Needs fake timers. */
export async function settle(): Promise<void> {
  await vi.advanceTimersByTimeAsync(0);
}

/** Snapshots with stores whose operations wait until the test completes them. */
export function heldSnapshots(limits: Partial<Limits> = {}, lastIndex = 0) {
  const state = { applied: 0, isHeld: false, chunks: [] as number[], finished: 0, refuses: false };
  const told: string[] = [];
  const inputs: Input[] = [];
  const work: ({ readonly name: string } & Settle<never>)[] = [];
  const begin = <T>(name: string) =>
    new Promise<T>((resolve, reject) => work.push({ name, resolve, reject }));

  const machine: SnapshotMachine = {
    hasStableSnapshots: true,
    snapshot: () => {
      if (state.refuses) throw new Error('not now');
      return [new Uint8Array(10)];
    },
    restore: () => {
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
  };

  const saves: { readonly index: number; readonly chunks: readonly number[] }[] = [];
  const closedLoads: number[] = [];
  const store = memorySnapshots();
  store.save = ({ index }, chunks) => {
    saves.push({ index, chunks: [...chunks].map(({ length }) => length) });
    return begin(`save ${index}`);
  };
  store.load = async function* ({ index }) {
    try {
      const next = () => begin<Uint8Array | null>(`load ${index}`);
      for (let chunk = await next(); chunk !== null; chunk = await next()) yield chunk;
    } finally {
      closedLoads.push(index);
    }
  };
  store.read = (_snapshot, offset) => begin(`read ${offset}`);
  store.receive = (_snapshot, offset) => begin(`receive ${offset}`);
  const log = { compact: (upTo: number) => begin<undefined>(`compact ${upTo}`) };
  const writer = { whenDurable: () => Promise.resolve(true), durableBatches: 0 };

  const core: Partial<RaftCore> = {
    configuration: snapshotAt(0).configuration,
    lastIndex,
    snapshotMeta: snapshotAt,
  };
  const clock = { ...systemClock, soon: (fire: () => void) => void setTimeout(fire, 0) };
  const driver: Partial<NodeContext> = {
    tuning: { timing: defaultTiming, limits: { ...defaultLimits, snapshotPercent: 0, ...limits } },
    clock,
    replica: { extensions: {} } as NodeContext['replica'],
    core: core as RaftCore,
    step: (input) => void inputs.push(input),
    tell: (event) => {
      if (event.type === 'snapshot-taken') told.push(`taken ${event.index}`);
      if (event.type === 'snapshot-failed') told.push(`${event.attempt} failed: ${event.error}`);
    },
    fail: (what, cause) => void told.push(`${what} failed: ${String(cause)}`),
  };
  const applier = {
    get appliedIndex() {
      return state.applied;
    },
    get isHeld() {
      return state.isHeld;
    },
    freeze: vi.fn(),
    unfreeze: vi.fn(),
    hold: () => {
      state.isHeld = true;
      told.push('restoring');
    },
  };
  const restored = (snapshot: SnapshotInfo) => {
    state.isHeld = false;
    state.applied = snapshot.index;
    told.push(`restored ${snapshot.index}`);
    snapshots.taker.restored(snapshot);
  };
  const options = { machine, store, identity: { clusterId: null } };
  const snapshots = new Snapshots(options, driver as NodeContext, writer, log, applier, restored);

  return {
    snapshots,
    state,
    told,
    inputs,
    saves,
    closedLoads,
    writer,
    clock,
    /** The operations that have begun and not ended. */
    pending: async () => {
      await settle();
      return work.map(({ name }) => name);
    },
    /** Completes the oldest operation. */
    done: async (value?: unknown) => {
      await settle();
      work.shift()!.resolve(value as never);
      await settle();
    },
    fail: async (error: unknown) => {
      await settle();
      work.shift()!.reject(error);
      await settle();
    },
    /** Requests a snapshot, and notes the answer in `told`. */
    ask: (name: string) =>
      void snapshots.taker.ask().then(
        ({ index }) => told.push(`${name} got ${index}`),
        (error: unknown) => told.push(`${name} failed: ${messageOf(error)}`),
      ),
  };
}
