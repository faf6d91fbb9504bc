import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import type { Entry } from '../core/entry.js';
import { StorageError } from '../errors.js';
import { logWrite } from '../testing/writes.js';
import type { FileLog } from './file-log.js';
import { type Fault, FaultyFiles, type FileOperation } from './files/faulty-files.js';
import { LogImage } from './log-image.js';
import type { StoredState } from './log-store.js';
import { crashAt, randomFrom } from './test/faults.js';
import { logOn } from './test/small-log.js';

/**
 * After any fault at any moment, the volume opens again. It holds every acknowledged write completely.
 * Writes that were in flight may follow, each complete, and none without those before it. Only entries
 * that were compacted may be missing, and only from the start of the log.
 */

interface EntrySpec {
  readonly size: number;
  /** Data of zeros looks like sectors that were never written. */
  readonly zeros: boolean;
}

interface Step {
  readonly vote: string | null | undefined;
  /** If set, the write replaces all entries by a base this far after the commit index. */
  readonly base: number | null;
  /** How many more entries are committed. */
  readonly commit: number;
  /** How far back the entries start: 0 appends, more replaces. */
  readonly back: number;
  readonly entries: readonly EntrySpec[];
}

const step = fc.record<Step>({
  vote: fc.constantFrom(undefined, null, 'n1', 'n2'),
  base: fc.option(fc.nat(5), { freq: 12, nil: null }),
  commit: fc.nat(12),
  back: fc.nat(4),
  entries: fc.array(fc.record({ size: fc.oneof(fc.nat(20), fc.nat(3000)), zeros: fc.boolean() }), {
    maxLength: 4,
  }),
});
const steps = fc.array(fc.array(step, { minLength: 1, maxLength: 3 }), {
  minLength: 2,
  maxLength: 9,
});
/** Many small writes, so that new segments reuse the files of compacted ones. */
const manySteps = fc.array(
  fc.tuple(
    fc.record<Step>({
      vote: fc.constant(undefined),
      base: fc.constant(null),
      commit: fc.constantFrom(1, 2),
      back: fc.constantFrom(0, 0, 1),
      entries: fc.tuple(fc.record({ size: fc.nat(900), zeros: fc.boolean() })),
    }),
  ),
  { minLength: 20, maxLength: 30 },
);
const seed = fc.integer();

describe('a log on disk', () => {
  test('keeps acknowledged writes after a crash at any operation, and the one in flight whole or not at all', async () => {
    await fc.assert(
      fc.property(seed, steps, async (seed, steps) => {
        let operations = 0;
        const count = (): null => {
          operations += 1;
          return null;
        };
        await new Run(seed, count).all(steps);
        for (let at = 1; at <= operations; at += 1) {
          await new Run(seed + at, crashAt(at)).all(steps);
        }
      }),
      { numRuns: runs(2) },
    );
  });

  test('loses no acknowledged write in reused segment files after crashes', async () => {
    await fc.assert(
      fc.property(seed, manySteps, async (seed, steps) => {
        const random = randomFrom(seed);
        const fault = (): Fault | null => (random() < 0.01 ? 'crash' : null);
        await new Run(seed, fault).all(steps);
      }),
      { numRuns: runs(25) },
    );
  });

  test('accepts the same writes again after repeated crashes and disk errors, and loses none', async () => {
    await fc.assert(
      fc.property(seed, steps, fc.nat(12), async (seed, steps, percent) => {
        const random = randomFrom(seed);
        let faults = 0;
        const fault = (): Fault | null => {
          if (faults > 60 || random() * 100 >= percent) return null;
          faults += 1;
          return (['crash', 'EIO', 'ENOSPC'] as const)[Math.floor(random() * 3)]!;
        };
        await new Run(seed, fault).all(steps);
      }),
      { numRuns: runs(25) },
    );
  });

  test('continues without a restart after the disk was full for a time', async () => {
    await fc.assert(
      fc.property(seed, steps, fc.nat(30), fc.nat(20), async (seed, steps, from, length) => {
        let operations = 0;
        const fault = ({ grows }: FileOperation): Fault | null => {
          operations += 1;
          return grows && operations > from && operations < from + length ? 'ENOSPC' : null;
        };
        await new Run(seed, fault).all(steps);
      }),
      { numRuns: runs(25) },
    );
  });
});

/** Writes to one simulated disk through all its crashes, and checks it against a model. */
class Run {
  private readonly random: () => number;
  private files: FaultyFiles;
  private log: FileLog | null = null;
  private crashed = false;
  private readonly fault: (operation: FileOperation) => Fault | null;
  private acknowledged = new LogImage();
  /** What the disk may hold instead: the acknowledged writes and some that were in flight or failed. */
  private possible: LogImage[] = [];
  /** Entries up to this index may be missing. */
  private compacted = 0;
  private clusters = new Set<string | null>([null]);
  private incarnation = 0;

  constructor(seed: number, fault: (operation: FileOperation) => Fault | null) {
    this.random = randomFrom(seed);
    this.fault = (operation) => {
      const injected = fault(operation);
      if (injected === 'crash') this.crashed = true;
      return injected;
    };
    this.files = new FaultyFiles({ random: this.random, fault: this.fault });
  }

  async all(steps: readonly (readonly Step[])[]): Promise<void> {
    await this.write(steps.slice(0, 3));
    await this.until((log) => this.adopt(log));
    await this.write(steps.slice(3));
    await this.close();
    await this.openLog();
    await this.close();
  }

  /** Repeats the same writes until they are durable. Sometimes a retry starts with a smaller write instead. */
  private async write(steps: readonly (readonly Step[])[]): Promise<void> {
    const small: readonly Step[] = [{ vote: 'n1', base: null, back: 0, commit: 0, entries: [] }];
    let done = 0;
    while (done < steps.length) {
      await this.until(async (log, tries) => {
        const left = steps.slice(done);
        const batches = tries > 0 && this.random() < 0.3 ? [small, ...left.slice(1)] : left;
        const { durable, calls } = await this.writeConcurrently(log, batches);
        done += durable;
        await Promise.all(calls);
      });
    }
  }

  /** Writes the first batch and, at the same time, as many of the next ones as the log allows. */
  private async writeConcurrently(log: FileLog, batches: readonly (readonly Step[])[]) {
    const images: LogImage[] = [];
    const calls: Promise<void>[] = [];
    for (const batch of batches) {
      const before = images.at(-1) ?? this.acknowledged;
      const writes = this.writes(before, batch);
      if (calls.length > 0 && !log.takesBeside(dataBytes(writes))) break;
      images.push(imageOf(before, writes));
      calls.push(log.write(writes));
    }
    this.possible.push(...images);
    const compaction = this.compact(log);
    const ends = await Promise.allSettled(calls);
    await compaction;
    const durable = ends.filter(({ status }) => status === 'fulfilled').length;
    expect(ends.slice(durable).every(({ status }) => status === 'rejected')).toBe(true);
    this.acknowledged = images[durable - 1] ?? this.acknowledged;
    if (durable > 0) this.possible = images.slice(durable);
    return { durable, calls };
  }

  /** Compacts in half of the calls, while a write is in flight. */
  private async compact(log: FileLog): Promise<void> {
    if (this.random() < 0.5) return;
    const { commitIndex } = this.acknowledged;
    const upTo = Math.max(0, commitIndex - Math.floor(this.random() * 4));
    this.compacted = Math.max(this.compacted, upTo);
    try {
      await log.compact(upTo);
    } catch (error) {
      this.expected(error);
    }
  }

  private async adopt(log: FileLog): Promise<void> {
    this.clusters.add('c1');
    await log.adopt('c1');
    this.clusters = new Set(['c1']);
  }

  /** Retries until `act` succeeds. Each failure has to be a StorageError with an expected code. */
  private async until(act: (log: FileLog, tries: number) => Promise<unknown>): Promise<void> {
    for (let tries = 0; tries < 200; tries += 1) {
      try {
        await act(this.log ?? (await this.openLog()), tries);
        return;
      } catch (error) {
        this.expected(error);
      }
    }
    throw new Error('it never succeeded');
  }

  private async openLog(): Promise<FileLog> {
    const files = this.crashed ? this.restart() : this.files;
    const log = logOn(files, {
      segmentBytes: this.random() < 0.5 ? 2048 : 65_536,
      largeBytes: 300,
      newIncarnation: () => `i${(this.incarnation += 1)}`,
    });
    for (let tries = 0; ; tries += 1) {
      try {
        this.check(await log.open('n1'));
        break;
      } catch (error) {
        this.expected(error);
        if (this.crashed) return this.openLog();
        if (tries > 200) throw error;
      }
    }
    this.log = log;
    return log;
  }

  private restart(): FaultyFiles {
    this.crashed = false;
    this.log = null;
    const after = this.random() < 0.5 ? 'kill' : 'power-loss';
    this.files = this.files.restart(after, { random: this.random, fault: this.fault });
    return this.files;
  }

  private check(state: StoredState): void {
    const gone = Math.min(this.compacted, state.base.index);
    const allowed = [this.acknowledged, ...this.possible].map((image) => {
      const left = imageOf(image, []);
      left.compact(gone);
      return left;
    });
    expect(allowed.map(asText)).toContain(asText(state));
    this.acknowledged = imageOf(state, []);
    this.possible = [];
    expect([...this.clusters]).toContain(state.identity.clusterId);
    this.clusters = new Set([state.identity.clusterId]);
  }

  private expected(error: unknown): void {
    if (!(error instanceof StorageError)) throw error;
    expect(['full', 'failed'], error.message).toContain(error.code);
    if (this.crashed) this.log = null;
  }

  private async close(): Promise<void> {
    const log = this.log;
    this.log = null;
    try {
      await log?.close();
    } catch (error) {
      this.expected(error);
    }
  }

  private writes(before: LogImage, batch: readonly Step[]): LogWrite[] {
    const image = imageOf(before, []);
    return batch.map(({ vote, base, back, commit, entries }) => {
      const term = image.hardState.term + 1;
      const begin = base === null ? null : { index: image.commitIndex + 1 + base, term };
      const last = begin?.index ?? image.lastIndex;
      const committed = begin?.index ?? image.commitIndex;
      const first = Math.max(committed, last - back) + 1;
      const write = logWrite({
        hardState: vote === undefined ? null : { term, votedFor: vote },
        base: begin,
        commit: Math.min(committed + commit, first - 1 + entries.length),
        entries: entries.map((spec, n) => this.entry(first + n, term, spec)),
      });
      image.apply([write]);
      return write;
    });
  }

  private entry(index: number, term: number, { size, zeros }: EntrySpec): Entry {
    const data = Buffer.alloc(size);
    if (!zeros) data.forEach((_, at) => (data[at] = Math.floor(this.random() * 256)));
    return { index, term, type: 'command', data };
  }
}

function dataBytes(writes: readonly LogWrite[]): number {
  return writes
    .flatMap(({ entries }) => [...entries])
    .reduce((sum, { data }) => sum + data.length, 0);
}

type Held = Pick<StoredState, 'hardState' | 'base' | 'commitIndex' | 'entries'>;

function imageOf(held: Held, writes: readonly LogWrite[]): LogImage {
  const { hardState, base, commitIndex, entries } = held;
  const image = new LogImage({ hardState, last: base });
  image.apply([logWrite({ commit: commitIndex, entries: [...entries] }), ...writes]);
  return image;
}

function asText({ hardState, base, commitIndex, entries }: Held): string {
  const lines = [...entries].map(
    ({ index, term, type, data }) =>
      `${index} ${term} ${type} ${Buffer.from(data).toString('hex')}`,
  );
  return [JSON.stringify({ hardState, base, commitIndex }), ...lines].join('\n');
}
