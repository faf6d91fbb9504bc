import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { LogWrite } from '../../core/effects.js';
import { entryOf, logWrite } from '../../testing/writes.js';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import { systemClock } from '../clock.js';
import { Meters } from '../observability/meters.js';
import { LogWriter } from './log-writer.js';

const write = (id: number): LogWrite => logWrite({ id });
/** Two of these fit into one batch, three do not. */
const huge = (id: number): LogWrite =>
  logWrite({ id, entries: [entryOf(id, 1, 'x'.repeat(400_000))] });
const large = (id: number): LogWrite =>
  logWrite({ id, entries: [entryOf(id, 1, 'x'.repeat(100))] });

function setup() {
  const batches: number[][] = [];
  const ends: ((error?: string) => void)[] = [];
  const parts: (() => void)[] = [];
  const told: string[] = [];
  const written: string[] = [];
  const log: ConstructorParameters<typeof LogWriter>[0] = {
    write: (batch, progressed) => {
      batches.push(batch.map(({ id }) => id));
      parts.push(progressed!);
      return new Promise((resolve, reject) => {
        ends.push((error) => (error === undefined ? resolve() : reject(new Error(error))));
      });
    },
    takesBeside: (bytes) => bytes >= 200 && ends.length < 3,
  };
  const meters = new Meters();
  meters.written = (batch, ms) => void written.push(`${batch.length} in ${ms} ms`);
  let lastError = '';
  const driver: ConstructorParameters<typeof LogWriter>[1] = {
    tuning: { limits: defaultLimits, timing: { ...defaultTiming, stallMs: 1000 } },
    meters,
    step: (input) => {
      if (input.type === 'persisted') told.push(`durable ${input.write}`);
      if (input.type === 'persist-failed') told.push(`failed ${input.write}: ${lastError}`);
    },
    tell: (event) => {
      if (event.type === 'write-failed') lastError = event.error;
      if (event.type === 'disk-stalled') told.push(`stalled for ${event.ms} ms`);
      if (event.type === 'disk-recovered') told.push(`recovered after ${event.ms} ms`);
    },
  };
  const writer = new LogWriter(log, driver, { release: vi.fn() }, systemClock);
  const finish = async (error?: string) => {
    ends.shift()?.(error);
    await vi.advanceTimersByTimeAsync(0);
  };
  const progress = () => parts.at(-1)?.();
  return { writer, batches, told, written, finish, progress };
}

describe('LogWriter', () => {
  beforeEach(() => vi.useFakeTimers());
  afterEach(() => vi.useRealTimers());

  it('writes at once if no write is in flight', () => {
    const { writer, batches } = setup();
    writer.append(write(1));
    expect(batches).toEqual([[1]]);
  });

  it('combines writes that arrive during another one into a batch, and reports its last id', async () => {
    const { writer, batches, told, finish } = setup();
    for (const id of [1, 2, 3]) writer.append(write(id));
    await finish();
    await finish();
    expect(batches).toEqual([[1], [2, 3]]);
    expect(told).toEqual(['durable 1', 'durable 3']);
  });

  it('repeats a failed batch unchanged, before any later write, until it succeeds', async () => {
    const { writer, batches, told, finish } = setup();
    writer.append(write(1));
    await finish('full');
    writer.append(write(2));
    vi.advanceTimersByTime(99);
    expect(batches).toEqual([[1]]);
    vi.advanceTimersByTime(1);
    await finish('full');
    vi.advanceTimersByTime(200);
    await finish();
    expect(batches).toEqual([[1], [1], [1], [2]]);
    expect(told).toEqual(['failed 1: full', 'failed 1: full', 'durable 1']);
  });

  it('writes a large batch while others are in flight, if the store allows it', async () => {
    const { writer, batches, told, finish } = setup();
    for (const id of [1, 2, 3, 4, 5, 6, 7]) writer.append(large(id));
    expect(batches).toEqual([[1], [2, 3], [4, 5]]);
    await finish();
    expect(batches).toEqual([[1], [2, 3], [4, 5], [6, 7]]);
    for (let left = 3; left > 0; left--) await finish();
    expect(told).toEqual(['durable 1', 'durable 3', 'durable 5', 'durable 7']);
  });

  it('combines concurrent batches that failed, and repeats them when all have ended', async () => {
    const { writer, batches, told, finish } = setup();
    for (const id of [1, 2, 3]) writer.append(large(id));
    await finish('lost');
    for (const id of [4, 5]) writer.append(large(id));
    vi.advanceTimersByTime(500);
    expect(batches).toEqual([[1], [2, 3]]);
    await finish('lost');
    vi.advanceTimersByTime(100);
    await finish();
    expect(batches).toEqual([[1], [2, 3], [1, 2, 3], [4, 5]]);
    expect(told).toEqual(['failed 1: lost', 'failed 3: lost', 'durable 3']);
  });

  it('does not count a batch as durable if an earlier one failed, even if the store does', async () => {
    const { writer, batches, told, finish } = setup();
    for (const id of [1, 2, 3]) writer.append(large(id));
    expect(batches).toEqual([[1], [2, 3]]);
    await finish('full');
    await finish();
    expect(told).toEqual(['failed 1: full', 'failed 3: a write before it failed']);
    vi.advanceTimersByTime(100);
    expect(batches).toEqual([[1], [2, 3], [1, 2, 3]]);
  });

  it('limits the size of a batch, also when failed batches are combined', async () => {
    const { writer, batches, told, finish } = setup();
    for (const id of [1, 2, 3, 4, 5, 6, 7]) writer.append(huge(id));
    for (let left = 3; left > 0; left--) await finish('lost');
    vi.advanceTimersByTime(100);
    await finish('lost');
    vi.advanceTimersByTime(200);
    for (let left = 4; left > 0; left--) await finish();
    const retries = [[1, 2], [1, 2], [3]];
    expect(batches).toEqual([[1], [2], [3], ...retries, [4, 5], [6, 7]]);
    expect(told.slice(4)).toEqual(['durable 2', 'durable 3', 'durable 5', 'durable 7']);
  });

  it('waits at most one second between two attempts', async () => {
    const { writer, batches, finish } = setup();
    writer.append(write(1));
    for (let attempt = 0; attempt < 20; attempt++) {
      await finish('full');
      vi.advanceTimersByTime(1000);
    }
    expect(batches).toHaveLength(21);
  });

  it('reports the duration of a batch, without its failed attempts', async () => {
    const { writer, written, finish } = setup();
    for (const id of [1, 2, 3]) writer.append(write(id));
    vi.advanceTimersByTime(7);
    await finish();
    await finish('full');
    vi.advanceTimersByTime(100);
    vi.advanceTimersByTime(3);
    await finish();
    expect(written).toEqual(['1 in 7 ms', '2 in 3 ms']);
  });

  it('reports a stalled write, and its recovery before its result', async () => {
    const { writer, told, finish } = setup();
    writer.append(write(1));
    vi.advanceTimersByTime(1500);
    await finish();
    writer.append(write(2));
    vi.advanceTimersByTime(1000);
    await finish('full');
    expect(told).toEqual([
      'stalled for 1000 ms',
      'recovered after 1500 ms',
      'durable 1',
      'stalled for 1000 ms',
      'recovered after 1000 ms',
      'failed 2: full',
    ]);
  });

  it('reports a stall of the next write after an earlier one has succeeded', async () => {
    const { writer, told, finish } = setup();
    for (const id of [1, 2, 3]) writer.append(large(id));
    vi.advanceTimersByTime(900);
    await finish();
    vi.advanceTimersByTime(900);
    expect(told).toEqual(['durable 1']);
    vi.advanceTimersByTime(100);
    expect(told).toEqual(['durable 1', 'stalled for 1000 ms']);
  });

  it('does not report a stall while parts of a write are completed', async () => {
    const { writer, told, finish, progress } = setup();
    writer.append(write(1));
    for (let part = 0; part < 5; part++) {
      vi.advanceTimersByTime(900);
      progress();
    }
    expect(told).toEqual([]);
    vi.advanceTimersByTime(1000);
    await finish();
    expect(told).toEqual(['stalled for 1000 ms', 'recovered after 1000 ms', 'durable 1']);
  });

  it('resolves whenDurable when all earlier writes are durable', async () => {
    const { writer, told, finish } = setup();
    const wait = (name: string) => writer.whenDurable().then(() => told.push(name));
    await wait('nothing written');
    writer.append(write(1));
    void wait('first');
    writer.append(write(2));
    void wait('second');
    await finish();
    await finish('full');
    vi.advanceTimersByTime(100);
    await finish();
    await wait('all');
    const ends = ['durable 1', 'first', 'failed 2: full', 'durable 2', 'second', 'all'];
    expect(told).toEqual(['nothing written', ...ends]);
  });

  it('resolves whenDurable with false when it stops, and afterwards', async () => {
    const { writer } = setup();
    writer.append(write(1));
    const before = writer.whenDurable();
    writer.stop();
    expect(await Promise.all([before, writer.whenDurable()])).toEqual([false, false]);
  });

  it('does not count the time between two attempts as a stall', async () => {
    const { writer, told, finish } = setup();
    writer.append(write(1));
    for (let attempt = 0; attempt < 5; attempt++) {
      await finish('full');
      vi.advanceTimersByTime(1000);
    }
    await finish();
    expect(told.filter((line) => line.startsWith('stalled'))).toEqual([]);
  });

  it('starts no write and reports nothing after it was stopped', async () => {
    const { writer, batches, told, finish } = setup();
    writer.append(write(1));
    await finish('full');
    writer.stop();
    vi.advanceTimersByTime(5000);
    expect(batches).toEqual([[1]]);
    expect(told).toEqual(['failed 1: full']);
  });
});
