import { setImmediate } from 'node:timers/promises';
import { beforeEach, describe, expect, test } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import type { FileLog } from './file-log.js';
import { logWrite } from '../testing/writes.js';
import { FaultyFiles } from './files/faulty-files.js';
import type { Fault, FileOperation } from './files/faulty-files.js';
import { synced } from './files/synced.js';
import type { VolumeFile } from './files/volume-files.js';
import { maxInFlight } from './segments/synced-file.js';
import { logOn } from './test/small-log.js';

const mebibyte = 1024 * 1024;

let operations: FileOperation[];
let fault: (operation: FileOperation) => Fault | null;
let files: FaultyFiles;
let log: FileLog;

/** How much of an unsynced or failed operation reaches the disk anyway. */
const nothing = 0;
const some = 0.6;
const all = 0.99;
let survivingShare: number;

const options = {
  random: () => survivingShare,
  fault: (operation: FileOperation) => {
    operations.push(operation);
    return fault(operation);
  },
};

beforeEach(async () => {
  operations = [];
  fault = () => null;
  survivingShare = nothing;
  files = new FaultyFiles(options);
  log = logOn(files);
  await log.open('n1');
  operations = [];
});

function put(index: number, bytes = 100, term = 1): LogWrite[] {
  const data = Buffer.alloc(bytes, index);
  return [logWrite({ entries: [{ index, term, type: 'command', data }] })];
}

/** The entries that a new process finds in the same files. */
async function heldAfter(end: 'kill' | 'power-loss'): Promise<string[]> {
  fault = () => null;
  files = files.restart(end, options);
  log = logOn(files);
  const { entries } = await log.open('n1');
  return [...entries].map(({ index, term, data }) => `${index}/${term} ${data.length}`);
}

/** The first sync of a log write completes after those that start right after it. */
class FirstSyncLast extends FaultyFiles {
  private syncs = 0;

  override async openSynced(path: string): Promise<VolumeFile> {
    const file = await this.open(path);
    const datasync = async () => {
      this.syncs += 1;
      if (this.syncs === 1) await setImmediate();
      await file.datasync();
    };
    return synced({ ...file, datasync });
  }
}

/** Loses power during a write, so that only its first sectors are on the disk. */
async function tear(batch: LogWrite[]): Promise<void> {
  survivingShare = some;
  fault = ({ kind }) => (kind === 'write' ? 'crash' : null);
  await expect(log.write(batch)).rejects.toMatchObject({ code: 'failed' });
  survivingShare = all;
  fault = () => null;
  files = files.restart('power-loss', options);
  log = logOn(files);
}

function operationsOnLog(): string[] {
  return operations.map(({ kind, path }) => `${kind} ${path.slice('/v/log/'.length)}`);
}

test('a new volume syncs the zeros of its first segment only once', async () => {
  operations = [];
  log = logOn(new FaultyFiles(options), { segmentBytes: 3 * mebibyte });
  await log.open('n1');
  const syncs = operationsOnLog().filter((one) => one === 'datasync 00000001.spare');
  // The second sync is that of the header.
  expect(syncs).toHaveLength(2);
});

test('the first segment is small, and each further one has twice the size, up to the normal one', async () => {
  files = new FaultyFiles(options);
  log = logOn(files, { segmentBytes: 4 * mebibyte });
  await log.open('n1');
  for (let index = 1; index <= 18; index++) await log.write(put(index, mebibyte / 2));
  const names = (await files.list('/v/log')).filter((name) => name.endsWith('.log'));
  const contents = await Promise.all(names.sort().map((name) => files.read(`/v/log/${name}`)));
  expect(contents.map(({ length }) => length / mebibyte)).toEqual([1, 2, 4, 4]);
});

describe('writing to a log', () => {
  test('takes one write and one sync of the file, however many entries the batch has', async () => {
    await log.write([...put(1), ...put(2), ...put(3)]);
    expect(operationsOnLog()).toEqual(['write 00000001.log', 'datasync 00000001.log']);
  });

  test('does not use the disk for an empty batch', async () => {
    await log.write([]);
    expect(operationsOnLog()).toEqual([]);
  });

  test('does not wait for a new segment that was prepared in time', async () => {
    await log.write(put(1, 3000));
    while (!operationsOnLog().includes('syncDirectory ')) await setImmediate();
    operations = [];
    await log.write(put(2, 600));
    expect(operationsOnLog()).toEqual([
      ...Array<string>(maxInFlight).fill('close 00000001.log'),
      'write 00000002.spare',
      'datasync 00000002.spare',
      'rename 00000002.log',
      'syncDirectory ',
      'close 00000002.spare',
      ...Array<string>(maxInFlight).fill('open 00000002.log'),
      'write 00000002.log',
      'datasync 00000002.log',
    ]);
  });

  test('creates a larger segment for a write that does not fit in a normal one', async () => {
    await log.write(put(1, 100));
    await log.write(put(2, 20_000));
    await log.write(put(3, 100));
    expect(await heldAfter('power-loss')).toEqual(['1/1 100', '2/1 20000', '3/1 100']);
  });

  test('reports progress after each sync of a large write and of a new segment', async () => {
    let parts = 0;
    await log.write(put(1, 3 * mebibyte), () => (parts += 1));
    const syncs = operations.filter(({ kind }) => kind === 'datasync' || kind === 'syncDirectory');
    expect(syncs.length).toBeGreaterThan(8);
    expect(parts).toBe(syncs.length);
  });

  test('refuses a second small write while one is in flight', async () => {
    const first = log.write(put(1));
    await expect(log.write(put(2))).rejects.toMatchObject({ code: 'failed' });
    await first;
    await log.write(put(2));
  });

  test('completes a write in flight before the log is closed', async () => {
    const write = log.write(put(1));
    await log.close();
    await write;
    expect(await heldAfter('power-loss')).toEqual(['1/1 100']);
  });
});

describe('large writes to a log', () => {
  beforeEach(async () => {
    await log.close();
    files = new FaultyFiles(options);
    log = logOn(files, { segmentBytes: 65_536 });
    await log.open('n1');
    operations = [];
  });

  const large = (index: number, term = 1) => put(index, 5000, term);

  test('run concurrently, up to three, but not with a small write', async () => {
    const writes = [log.write(large(1))];
    expect([log.takesBeside(4095), log.takesBeside(4096)]).toEqual([false, true]);
    writes.push(log.write(large(2)), log.write(large(3)));
    expect(log.takesBeside(5000)).toBe(false);
    await expect(log.write(large(4))).rejects.toThrow('another write is in flight');
    await Promise.all(writes);
    const small = log.write(put(4));
    expect(log.takesBeside(5000)).toBe(false);
    await small;
    const write = 'write 00000001.log';
    expect(operationsOnLog().slice(0, 3)).toEqual([write, write, write]);
    const held = ['1/1 5000', '2/1 5000', '3/1 5000', '4/1 100'];
    expect(await heldAfter('power-loss')).toEqual(held);
  });

  test('fail if an earlier one fails, and can all be repeated', async () => {
    await log.write(large(1));
    let syncs = 0;
    fault = ({ kind }) => (kind === 'datasync' && ++syncs === 1 ? 'EIO' : null);
    const writes = [log.write(large(2)), log.write(large(3))];
    const ends = await Promise.allSettled(writes);
    expect(ends.map(({ status }) => status)).toEqual(['rejected', 'rejected']);
    for (const index of [2, 3]) await log.write(large(index, 2));
    expect(await heldAfter('power-loss')).toEqual(['1/1 5000', '2/2 5000', '3/2 5000']);
  });

  test('are durable when they resolve, even if a concurrent one failed before', async () => {
    files = new FirstSyncLast(options);
    log = logOn(files, { segmentBytes: 65_536 });
    await log.open('n1');
    let syncs = 0;
    fault = ({ kind }) => (kind === 'datasync' && ++syncs === 1 ? 'EIO' : null);
    const batches = [large(1), large(2)];
    const ends = await Promise.allSettled(batches.map((batch) => log.write(batch)));
    expect(ends[1]).toMatchObject({ status: 'rejected', reason: { code: 'failed' } });
    for (const [at, { status }] of ends.entries()) {
      if (status === 'rejected') await log.write(batches[at] ?? []);
    }
    expect(await heldAfter('power-loss')).toEqual(['1/1 5000', '2/1 5000']);
  });

  test('wait for earlier ones in flight before they start a new segment', async () => {
    const writes = [log.write(large(1)), log.write(put(2, 60_000))];
    expect(log.takesBeside(5000)).toBe(false);
    await Promise.all(writes);
    expect(await heldAfter('power-loss')).toEqual(['1/1 5000', '2/1 60000']);
  });

  test('whose syncs failed are durable after a kill, if the next start returns them', async () => {
    fault = ({ kind }) => (kind === 'datasync' ? 'EIO' : null);
    await Promise.allSettled([log.write(large(1)), log.write(large(2))]);
    expect(await heldAfter('kill')).toEqual(['1/1 5000', '2/1 5000']);
    expect(await heldAfter('power-loss')).toEqual(['1/1 5000', '2/1 5000']);
  });
});

describe('a log on a failing disk', () => {
  test('rejects a write as full while there is no space, and accepts it again afterwards', async () => {
    await log.write(put(1, 3000));
    fault = ({ grows }) => (grows ? 'ENOSPC' : null);
    for (let tries = 0; tries < 3; tries += 1) {
      const refused = log.write(put(2, 3000));
      await expect(refused).rejects.toMatchObject({ code: 'full' });
      await expect(refused).rejects.toThrow('cannot create /v/log/00000002.log: ENOSPC');
    }
    fault = () => null;
    await log.write(put(2, 3000));
    await log.write(put(3, 3000));
    expect(await heldAfter('power-loss')).toEqual(['1/1 3000', '2/1 3000', '3/1 3000']);
  });

  test('loses only the write whose sync failed, and writes the next one to a new segment', async () => {
    await log.write(put(1));
    survivingShare = all;
    fault = ({ kind }) => (kind === 'datasync' ? 'EIO' : null);
    const refused = log.write(put(2));
    await expect(refused).rejects.toMatchObject({ code: 'failed' });
    await expect(refused).rejects.toThrow('cannot write to /v/log/00000001.log: EIO');
    fault = () => null;
    await log.write(put(2, 50, 2));
    await log.write(put(3, 50, 2));
    expect(await files.list('/v/log')).toContain('00000002.log');
    expect(await heldAfter('power-loss')).toEqual(['1/1 100', '2/2 50', '3/2 50']);
  });

  test('does not use more space with every failed attempt', async () => {
    await log.write(put(1));
    fault = ({ kind, path }) => (kind === 'datasync' && path.endsWith('.log') ? 'EIO' : null);
    for (let tries = 0; tries < 5; tries += 1) {
      await expect(log.write(put(2))).rejects.toMatchObject({ code: 'failed' });
    }
    fault = () => null;
    expect((await files.list('/v/log')).sort()).toEqual([
      '00000001.log',
      '00000002.log',
      '00000003.spare',
    ]);
    await log.write(put(2));
    expect(await heldAfter('power-loss')).toEqual(['1/1 100', '2/1 100']);
  });

  test('makes a write whose sync failed durable, if the next start after a kill returns it', async () => {
    fault = ({ kind }) => (kind === 'datasync' ? 'EIO' : null);
    await expect(log.write(put(1))).rejects.toMatchObject({ code: 'failed' });
    expect(await heldAfter('kill')).toEqual(['1/1 100']);
    expect(await heldAfter('power-loss')).toEqual(['1/1 100']);
  });

  test('keeps writes made after a crash that happened while a new segment was renamed', async () => {
    await log.write(put(1, 3000));
    fault = ({ kind, path }) =>
      kind === 'syncDirectory' &&
      operations.some(({ kind }) => kind === 'rename') &&
      path === '/v/log'
        ? 'crash'
        : null;
    await expect(log.write(put(2, 3000))).rejects.toMatchObject({ code: 'failed' });
    expect(await heldAfter('kill')).toEqual(['1/1 3000']);
    await log.write(put(2, 10));
    expect(await heldAfter('power-loss')).toEqual(['1/1 3000', '2/1 10']);
  });

  test('writes nothing to the old segment after a new one could not be created, even if it would fit', async () => {
    await log.write(put(1, 3000));
    fault = ({ kind, path }) => (kind === 'syncDirectory' && path === '/v/log' ? 'EIO' : null);
    await expect(log.write(put(2, 3000))).rejects.toMatchObject({ code: 'failed' });
    fault = () => null;
    await log.write(put(2, 10));
    expect(await heldAfter('power-loss')).toEqual(['1/1 3000', '2/1 10']);
  });

  test('removes a torn write completely, even if the first attempt to remove it failed', async () => {
    await tear([...put(1, 500), ...put(2, 2000)]);
    survivingShare = nothing;
    fault = ({ kind }) => (kind === 'datasync' ? 'EIO' : null);
    await expect(log.open('n1')).rejects.toMatchObject({ code: 'failed' });
    fault = () => null;
    expect((await log.open('n1')).entries).toHaveLength(0);
    await tear(put(1, 1500));
    expect(await log.open('n1')).toMatchObject({ entries: { length: 0 }, cut: { offset: 512 } });
  });

  test('names the file that cannot be read when it opens, and releases the lock', async () => {
    await log.write(put(1));
    await log.close();
    fault = ({ kind, path }) => (kind === 'read' && path.endsWith('.log') ? 'EIO' : null);
    const refused = log.open('n1');
    await expect(refused).rejects.toMatchObject({ code: 'failed' });
    await expect(refused).rejects.toThrow('cannot read /v/log/00000001.log: EIO');
    fault = () => null;
    expect((await log.open('n1')).entries).toHaveLength(1);
  });

  test('rejects a cluster id that it cannot store, and accepts it later', async () => {
    fault = ({ kind }) => (kind === 'create' ? 'ENOSPC' : null);
    await expect(log.adopt('c1')).rejects.toMatchObject({ code: 'full' });
    fault = () => null;
    await log.adopt('c1');
    files = files.restart('power-loss', options);
    expect((await logOn(files).open('n1')).identity.clusterId).toBe('c1');
  });
});

describe('a batch over the size limit', () => {
  test('is refused before anything is written to the log', async () => {
    const data = Buffer.alloc(512 * 1024 * 1024);
    const entries = [1, 2, 3].map((index) => ({ index, term: 1, type: 'command' as const, data }));
    const refused = log.write([logWrite({ entries })]);
    await expect(refused).rejects.toThrow('over the limit of 1073741824');
    expect(operationsOnLog()).toEqual([]);
    await log.write(put(1));
  });
});
