import { beforeEach, describe, expect, test } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import { logWrite } from '../testing/writes.js';
import { FaultyFiles } from './files/faulty-files.js';
import type { Fault, FileOperation } from './files/faulty-files.js';
import type { FileLog } from './file-log.js';
import { checkStart } from './reconcile.js';
import { logOn } from './test/small-log.js';

let fault: (operation: FileOperation) => Fault | null;
let files: FaultyFiles;
let log: FileLog;

beforeEach(async () => {
  fault = () => null;
  files = new FaultyFiles({ random: () => 0.9, fault: (operation) => fault(operation) });
  log = logOn(files);
  await log.open('n1');
});

/** Three of them fill a segment. */
function put(index: number, term = 1): LogWrite {
  return logWrite({ entries: [{ index, term, type: 'command', data: Buffer.alloc(900, index) }] });
}

async function write(from: number, to: number, term = 1): Promise<void> {
  for (let index = from; index <= to; index += 1) await log.write([put(index, term)]);
}

async function segments(): Promise<string[]> {
  return (await files.list('/v/log')).filter((name) => name.endsWith('.log')).sort();
}

async function free(): Promise<string[]> {
  return (await files.list('/v/log')).filter((name) => name.endsWith('.free')).sort();
}

async function reopen() {
  await log.close();
  log = logOn(files);
  const { base, entries, ...state } = await log.open('n1');
  return { ...state, base, held: [...entries].map(({ index, term }) => `${index}/${term}`) };
}

describe('compacting a log', () => {
  test('removes the segments that hold only compacted entries', async () => {
    await write(1, 8);
    await log.compact(2);
    expect(await segments()).toEqual(['00000001.log', '00000002.log', '00000003.log']);
    await log.compact(5);
    expect(await segments()).toEqual(['00000002.log', '00000003.log']);
    expect(await reopen()).toMatchObject({
      base: { index: 3, term: 1 },
      held: ['4/1', '5/1', '6/1', '7/1', '8/1'],
      droppedFile: '/v/log/00000001.log',
    });
  });

  test('keeps the segment that is being written', async () => {
    await write(1, 6);
    await log.compact(6);
    expect(await segments()).toEqual(['00000002.log']);
    await write(7, 7);
    expect(await segments()).toEqual(['00000002.log', '00000003.log']);
    expect(await reopen()).toMatchObject({
      base: { index: 3 },
      held: ['4/1', '5/1', '6/1', '7/1'],
    });
  });

  test('also removes segments that were written before a restart', async () => {
    await write(1, 9);
    await reopen();
    await log.compact(6);
    expect(await segments()).toEqual(['00000003.log']);
    expect(await reopen()).toMatchObject({ base: { index: 6, term: 1 } });
  });

  test('keeps the later version of entries that were replaced in a later segment', async () => {
    await write(1, 6);
    await write(5, 9, 2);
    await log.compact(6);
    expect(await segments()).toEqual(['00000003.log', '00000004.log']);
    expect(await reopen()).toMatchObject({
      base: { index: 5, term: 2 },
      held: ['6/2', '7/2', '8/2', '9/2'],
    });
  });

  test('does not reuse a file with a damaged seal, which would look like a frame of the new segment', async () => {
    await write(1, 9);
    files.node('/v/log/00000001.log').damage(4 * 512 - 4, 0x40);
    await reopen();
    await log.compact(6);
    expect(await free()).toEqual(['00000002.free']);
  });

  test('reuses the removed files for new segments, without filling them with zeros', async () => {
    await write(1, 9);
    await log.compact(6);
    expect(await free()).toEqual(['00000001.free', '00000002.free']);
    const written: string[] = [];
    fault = ({ kind, path }) => {
      if (kind === 'write') written.push(path);
      return null;
    };
    await write(10, 18);
    expect(await segments()).toEqual(['3', '4', '5', '6'].map((number) => `0000000${number}.log`));
    expect(await free()).toEqual([]);
    // Only their headers are written.
    for (const path of ['/v/log/00000005.spare', '/v/log/00000006.spare']) {
      expect(written.filter((other) => other === path)).toHaveLength(1);
    }
    expect((await reopen()).held).toEqual(Array.from({ length: 12 }, (_, at) => `${at + 7}/1`));
  });

  test('keeps fewer files for reuse when the log gets shorter, and removes them at the next start', async () => {
    await write(1, 21);
    await log.compact(18);
    expect(await segments()).toEqual(['00000007.log']);
    expect(await free()).toHaveLength(6);
    await log.compact(19);
    expect(await free()).toHaveLength(4);
    await reopen();
    expect(await free()).toEqual([]);
  });

  test('names the file that it cannot remove, and continues when it is called again', async () => {
    await write(1, 9);
    fault = ({ kind }) => (kind === 'rename' ? 'EIO' : null);
    const refused = log.compact(6);
    await expect(refused).rejects.toMatchObject({ code: 'failed' });
    await expect(refused).rejects.toThrow('cannot remove /v/log/00000001.log: EIO');
    expect(await segments()).toEqual(['00000002.log', '00000003.log']);
    fault = () => null;
    await log.compact(6);
    expect(await segments()).toEqual(['00000003.log']);
    await write(10, 10);
    expect(await reopen()).toMatchObject({ held: ['7/1', '8/1', '9/1', '10/1'] });
  });

  test('finishes before the volume is closed', async () => {
    await write(1, 9);
    const compaction = log.compact(9);
    await log.close();
    await compaction;
    expect(await segments()).toEqual(['00000003.log']);
  });
});

describe('a log that does not start with entry 1', () => {
  test('is complete when a snapshot covers the entries before it', async () => {
    await write(1, 6);
    await log.compact(3);
    const state = await reopen();
    expect(() => checkStart(state, { index: 3, term: 1 })).not.toThrow();
    expect(() => checkStart(state, { index: 2, term: 1 })).toThrow(
      '/v/log/00000001.log is missing: the log starts after entry 3, and the latest snapshot ends ' +
        'at entry 2',
    );
    expect(() => checkStart(state, null)).toThrow('and there is no snapshot');
  });

  test('is refused without the snapshot that replaced its entries', async () => {
    await log.write([logWrite({ base: { index: 7, term: 2 } })]);
    const state = await reopen();
    expect(() => checkStart(state, null)).toThrow('A snapshot is missing: the log starts after');
    expect(() => checkStart(state, { index: 7, term: 2 })).not.toThrow();
  });

  test('is refused when a segment in its middle is missing', async () => {
    await write(1, 9);
    await log.compact(3);
    await files.remove('/v/log/00000003.log');
    await log.close();
    await expect(logOn(files).open('n1')).rejects.toThrow('/v/log/00000003.log is missing');
  });
});
