import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { temporaryFolder } from '@quorate/test-kit';
import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import type { Entries, EntryType } from '../core/entry.js';
import { logStoreSuite } from '../testing/log-store-suite.js';
import { logWrite } from '../testing/writes.js';
import { fileLog, logParts } from './disk-stores.js';
import { FileLog } from './file-log.js';
import { diskFiles } from './files/disk-files.js';
import { FaultyFiles } from './files/faulty-files.js';
import { LogImage } from './log-image.js';
import type { LogStore } from './log-store.js';
import { memoryLog } from './memory-log.js';

const small = { segmentBytes: 16 * 1024, largeBytes: 1000 };

/** Each creates an empty volume. The function that it returns makes a store on that volume. */
const kinds: Record<string, () => Promise<() => LogStore>> = {
  'in memory': () => {
    const log = memoryLog();
    return Promise.resolve(() => log);
  },
  'on disk': () => {
    const dir = temporaryFolder(onTestFinished);
    return Promise.resolve(() => new FileLog({ ...logParts(dir, diskFiles), ...small }));
  },
  'on a disk in memory': () => {
    const files = new FaultyFiles({ random: () => 0.5 });
    return Promise.resolve(() => new FileLog({ ...logParts('/v', files), ...small }));
  },
};

describe.each(Object.entries(kinds))('a log %s', (_, blank) => {
  for (const promise of logStoreSuite) test(promise.name, () => promise.run(blank));

  test('accepts another cluster id while it has no entries', async () => {
    const volume = await blank();
    await withLog(volume(), async (log) => {
      await log.adopt('c1');
      await log.adopt('c2');
    });
    await withLog(volume(), async (log) => {
      await log.write([logWrite({ hardState: { term: 2, votedFor: 'n2' } })]);
      await log.adopt('c3');
    });
    const log = volume();
    expect((await log.open('n1')).identity.clusterId).toBe('c3');
    await log.close();
  });

  test('holds the result of all its writes each time it is opened again', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.array(anyWrite, { maxLength: 3 }), { maxLength: 12 }),
        async (batches) => {
          const volume = await blank();
          const model = new LogImage();
          for (const batch of batches) {
            await withLog(volume(), async (log) => {
              for (const make of batch) {
                const writes = make(model);
                await log.write(writes);
                model.apply(writes);
              }
            });
            const state = await reopened(volume());
            expect(state).toMatchObject({
              hardState: model.hardState,
              base: model.base,
              commitIndex: model.commitIndex,
            });
            expect(plain(state.entries)).toEqual(plain(model.entries));
          }
        },
      ),
      { numRuns: runs(5) },
    );
  }, 30_000);
});

describe('fileLog', () => {
  test('creates its directory, and the files of a volume in it', async () => {
    const parent = temporaryFolder(onTestFinished);
    const dir = join(parent, 'a', 'b');
    const write = logWrite({ hardState: { term: 1, votedFor: 'n1' } });
    await withLog(fileLog({ dir }), (log) => log.write([write]));
    expect((await readdir(dir, { recursive: true })).sort()).toEqual([
      'identity.json',
      'log',
      'log/00000001.log',
      'log/00000002.spare',
    ]);
    expect((await reopened(fileLog({ dir }))).hardState.term).toBe(1);
  });
});

const anyWrite = fc
  .record({
    hardState: fc.option(
      fc.record({
        term: fc.nat(2 ** 30),
        votedFor: fc.option(fc.stringMatching(/^[A-Za-z0-9._-]{1,63}$/)),
      }),
    ),
    base: fc.option(fc.record({ index: fc.nat(20), term: fc.nat(3) }), { freq: 5 }),
    commit: fc.nat(20),
    back: fc.nat(5),
    data: fc.array(fc.uint8Array({ maxLength: 3000 }), { maxLength: 5 }),
    type: fc.constantFrom<EntryType>('command', 'configuration', 'noop'),
  })
  .map(({ hardState, base, commit, back, data, type }) => (log: LogImage): LogWrite[] => {
    const first = Math.max((base ?? log.base).index, (base?.index ?? log.lastIndex) - back) + 1;
    const entries = data.map((bytes, n) => ({ index: first + n, term: 1, type, data: bytes }));
    return [logWrite({ hardState, base, commit, entries })];
  });

function plain(entries: Entries) {
  return [...entries].map((entry) => ({
    ...entry,
    data: Buffer.from(entry.data).toString('latin1'),
  }));
}

async function withLog(log: LogStore, act: (log: LogStore) => Promise<void>): Promise<void> {
  await log.open('n1');
  await act(log);
  await log.close();
}

async function reopened(log: LogStore) {
  const state = await log.open('n1');
  await log.close();
  return state;
}
