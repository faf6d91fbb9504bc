import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import type { Entries } from '../core/entry.js';
import { entryOf, logWrite } from '../testing/writes.js';
import { logParts } from './disk-stores.js';
import { FileLog } from './file-log.js';
import { FaultyFiles } from './files/faulty-files.js';
import { LogImage } from './log-image.js';

async function opened(files = new FaultyFiles({ random: () => 0.5 }), segmentBytes = 8192) {
  const log = new FileLog({ ...logParts('/v', files), segmentBytes, largeBytes: 1000 });
  return { log, files, stored: await log.open('n1') };
}

async function fill(log: FileLog, from: number, to: number, bytes = 900): Promise<void> {
  for (let index = from; index <= to; index++) {
    await log.write([logWrite({ entries: [entryOf(index, 1, 'x'.repeat(bytes))] })]);
  }
}

const names = (entries: Entries) => [...entries].map(({ index, term }) => `${index}@${term}`);

describe('reading entries from a log in files', () => {
  const anyWrite = fc.record({
    replacesLog: fc.integer({ min: 0, max: 15 }).map((draw) => draw === 0),
    back: fc.oneof(fc.constant(0), fc.nat(6)),
    count: fc.nat(4),
    bytes: fc.constantFrom(1, 600, 50_000),
  });

  test('returns the present entries after any writes, also after a restart', async () => {
    const anyBatches = fc.array(fc.array(anyWrite, { maxLength: 3 }), {
      maxLength: 25,
      size: 'max',
    });
    const readsModel = fc.property(anyBatches, fc.nat(600_000), async (batches, maxBytes) => {
      const { log, files } = await opened(undefined, 2 ** 20);
      const model = new LogImage();
      let term = 0;
      for (const batch of batches) {
        const writes = batch.map(({ replacesLog, back, count, bytes }): LogWrite => {
          const after = Math.max(model.base.index, model.lastIndex - back);
          const entryAt = (n: number) => entryOf(after + 1 + n, term, 'x'.repeat(bytes));
          const base = replacesLog ? { index: after, term } : null;
          term++;
          const write = logWrite({
            base,
            entries: Array.from({ length: count }, (_, n) => entryAt(n)),
          });
          model.apply([write]);
          return write;
        });
        await log.write(writes);
      }
      const expected = names(model.entries);
      const checkAndClose = async (read: FileLog) => {
        for (let at = 0; at < expected.length; at++) {
          const found = names(await read.readEntries(model.base.index + 1 + at, maxBytes));
          expect(found).toEqual(expected.slice(at, at + Math.max(1, found.length)));
        }
        await read.close();
      };
      await checkAndClose(log);
      await checkAndClose((await opened(files, 2 ** 20)).log);
    });
    await fc.assert(readsModel, { numRuns: runs(15) });
  });

  test.each([
    ['600 kB of large frames', 30, 50_000, 12],
    ['about a thousand small frames', 1200, 1, 1024],
  ])('one read returns at most %s', async (_, count, bytes, most) => {
    const { log } = await opened(undefined, 2 ** 20);
    await fill(log, 1, count, bytes);
    const { length } = await log.readEntries(1, 600_000);
    expect(length).toBeLessThanOrEqual(most);
    expect(length).toBeGreaterThan(most / 2);
  });

  test('a restart does not load the entries that were kept for reading, and deletes their files', async () => {
    const { log, files } = await opened();
    await fill(log, 1, 40);
    await log.compact(39, 0);
    await log.close();
    expect((await opened(files)).stored.entries.length).toBeLessThan(10);
    expect(await files.list('/v/log')).toHaveLength(2);
  });

  test('a later compaction frees the files that were kept for reading', async () => {
    const { log, files } = await opened();
    await fill(log, 1, 100);
    await log.compact(99, 0);
    await log.compact(99);
    expect((await files.list('/v/log')).filter((name) => name.endsWith('.free'))).toHaveLength(4);
    await expect(log.readEntries(1, 1)).rejects.toMatchObject({ code: 'failed' });
  });

  test('a read fails with file and offset if the frame has changed', async () => {
    const { log, files } = await opened();
    await fill(log, 1, 2);
    await (await files.open('/v/log/00000001.log')).write(Buffer.from('y'), 700);
    await expect(log.readEntries(1, 1)).rejects.toThrow('00000001.log is corrupt at byte 512');
  });

  test('a read fails if its file is reused for another segment meanwhile', async () => {
    const { log, files } = await opened();
    await fill(log, 1, 20);
    const openToRead = files.openToRead.bind(files);
    files.openToRead = async (path) => {
      const file = await openToRead(path);
      await log.compact(20);
      await fill(log, 21, 60);
      return file;
    };
    await expect(log.readEntries(1, 1)).rejects.toMatchObject({ name: 'StorageError' });
  });
});
