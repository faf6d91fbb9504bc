import { dirname } from 'node:path';
import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { beforeAll, describe, expect, test } from 'vitest';
import type { LogWrite } from '../core/effects.js';
import { StorageError } from '../errors.js';
import { FaultyFiles } from './files/faulty-files.js';
import { checkStart } from './reconcile.js';
import type { StoredState } from './log-store.js';
import { headerBytes } from './segments/segment.js';
import { logWrite } from '../testing/writes.js';
import { endOfContent, sectorBytes } from './segments/sectors.js';
import { logOn } from './test/small-log.js';

/**
 * If durable data is damaged, opening the log fails with the file and the byte, and changes nothing.
 * Damage elsewhere has no effect.
 */

const identityFile = '/v/identity.json';
const segments = ['/v/log/00000001.log', '/v/log/00000002.log', '/v/log/00000003.log'];
const spare = '/v/log/00000004.spare';

let acknowledged: string;

beforeAll(async () => {
  acknowledged = asText(await openLog(await volume()));
});

/** A closed volume of three segments. The last one holds a few frames. */
async function volume(): Promise<FaultyFiles> {
  const files = new FaultyFiles({ random: () => 0.5 });
  const log = logOn(files);
  await log.open('n1');
  await log.adopt('c1');
  for (let index = 1; index <= 7; index += 1) await log.write([writeOf(index)]);
  await log.close();
  return files;
}

function writeOf(index: number): LogWrite {
  const data = Buffer.alloc(600, index % 3 === 0 ? 0 : index);
  data[data.length - 1] = index;
  return logWrite({
    hardState: { term: index, votedFor: 'n2' },
    commit: index - 1,
    entries: [{ index, term: index, type: 'command', data }],
  });
}

/** Opens and closes the log as a node without a snapshot does. */
async function openLog(files: FaultyFiles): Promise<StoredState> {
  const log = logOn(files);
  const state = await log.open('n1');
  await log.close();
  checkStart(state, null);
  return state;
}

/** One string, because the deep comparison of bytes in `expect` is slow. */
function asText({ identity, hardState, base, commitIndex, entries }: StoredState): string {
  const data = [...entries].map((entry) => Buffer.from(entry.data).toString('hex'));
  const places = [...entries].map(({ index, term, type }) => ({ index, term, type }));
  return JSON.stringify({ identity, hardState, base, commitIndex, places, data });
}

async function refusal(files: FaultyFiles): Promise<StorageError> {
  const error: unknown = await openLog(files).then(
    () => new Error('it opened'),
    (error: unknown) => error,
  );
  if (error instanceof StorageError) return error;
  throw error;
}

/** Whether this byte is in a sector's seal, which shows that the sector was written. Checksums cover the rest. */
function isSeal(offset: number): boolean {
  return offset > headerBytes && offset % sectorBytes >= sectorBytes - 4;
}

function contents(files: FaultyFiles) {
  return [identityFile, ...segments].map((path) => files.node(path).content.toString('hex'));
}

describe('a damaged log', () => {
  test('has three segments when these tests start', async () => {
    const files = await volume();
    expect(await files.list('/v/log')).toEqual(
      expect.arrayContaining([...segments, spare].map((path) => path.slice('/v/log/'.length))),
    );
    expect((await openLog(files)).entries).toHaveLength(7);
  });

  test('is refused with file and byte when any byte of a frame or header has changed', async () => {
    const files = await volume();
    const ends = segments.map((path) => endOfContent(files.node(path).content, headerBytes));
    await fc.assert(
      fc.property(fc.nat(2), fc.nat(), fc.nat(254), async (segment, n, bit) => {
        const path = segments[segment]!;
        const offset = n % ends[segment]!;
        fc.pre(!isSeal(offset));
        files.node(path).damage(offset, bit + 1);
        const before = contents(files);
        const error = await refusal(files);
        expect(error.code).toBe('corrupt');
        const at = Number(/corrupt at byte (\d+)/.exec(error.message)?.[1]);
        expect(error.message).toContain(path);
        expect(at).toBeLessThanOrEqual(Math.max(offset, headerBytes));
        expect(contents(files)).toEqual(before);
        files.node(path).damage(offset, bit + 1);
      }),
      { numRuns: runs(50) },
    );
  });

  test('opens with all acknowledged writes when the seal of a sector has changed', async () => {
    for (let offset = headerBytes; offset < 4096; offset += 1) {
      if (!isSeal(offset)) continue;
      const files = await volume();
      files.node(segments[0]!).damage(offset, 0xff);
      expect(asText(await openLog(files))).toBe(acknowledged);
    }
  });

  test('opens with all acknowledged writes, or is refused, when a byte after the last frame has changed', async () => {
    const files = await volume();
    await fc.assert(
      fc.property(fc.nat(2), fc.nat(), fc.nat(254), async (segment, n, bit) => {
        const node = files.node(segments[segment]!);
        const end = endOfContent(node.content, headerBytes);
        const offset = end + (n % (node.size - end));
        node.damage(offset, bit + 1);
        const opened = await openLog(files).catch((error: unknown) => error);
        if (opened instanceof StorageError) {
          expect(opened.code).toBe('corrupt');
          node.damage(offset, bit + 1);
        } else {
          expect(asText(opened as StoredState)).toBe(acknowledged);
        }
      }),
      { numRuns: runs(25) },
    );
  });

  test('is refused when any byte of identity.json has changed', async () => {
    const size = (await volume()).node(identityFile).size;
    for (let offset = 0; offset < size; offset += 1) {
      const files = await volume();
      files.node(identityFile).damage(offset, 1);
      const error = await refusal(files);
      expect(error.code).toBe('corrupt');
      expect(error.message).toContain(`${identityFile} is corrupt at byte 0`);
    }
  });

  test.each([...segments, spare])(
    'is refused when %s is missing, and the error names the file',
    async (path) => {
      const files = await volume();
      await files.remove(path);
      const error = await refusal(files);
      expect(error.code).toBe('corrupt');
      expect(error.message).toContain(`${path} is missing`);
    },
  );

  test('succeeds when a missing spare is created again, as the error advises', async () => {
    const files = await volume();
    await files.remove(spare);
    expect((await refusal(files)).message).toContain('create it again as an empty file');
    await files.create(spare);
    expect(asText(await openLog(files))).toBe(acknowledged);
  });

  test('is refused when identity.json is missing', async () => {
    const files = await volume();
    await files.remove(identityFile);
    const before = (await files.list('/v/log')).length;
    const error = await refusal(files);
    expect(error.code).toBe('corrupt');
    expect(error.message).toContain(`${identityFile} is missing: /v/log holds a log`);
    expect(await files.list('/v/log')).toHaveLength(before);
  });

  test('is refused when all its segments are missing', async () => {
    const files = await volume();
    for (const path of [...segments, spare]) await files.remove(path);
    expect((await refusal(files)).message).toContain(`${segments[0]!} is missing`);
  });

  test.each(segments)('is refused when %s was truncated at any length', async (path) => {
    for (let size = 0; size < 4096; size += 97) {
      const files = await volume();
      files.node(path).truncate(size);
      const error = await refusal(files);
      expect(error.code).toBe('corrupt');
      expect(error.message).toContain(path);
    }
  });

  test('is refused when a segment was replaced by one of another volume', async () => {
    const files = await volume();
    const other = new FaultyFiles({ random: () => 0.5 });
    const log = logOn(other, { newIncarnation: () => 'i2' });
    await log.open('n1');
    const file = await files.open(segments[0]!);
    await file.write(other.node(segments[0]!).content, 0);
    expect((await refusal(files)).message).toContain(
      `${segments[0]!} is corrupt at byte 16: it belongs to another volume`,
    );
  });

  test('is refused when two segments were exchanged', async () => {
    const files = await volume();
    const [second, third] = [segments[1]!, segments[2]!];
    await files.rename(second, '/v/log/x');
    await files.rename(third, second);
    await files.rename('/v/log/x', third);
    expect((await refusal(files)).message).toContain(`${second} is corrupt at byte 20`);
  });

  test('is refused when a segment lacks its last frames', async () => {
    const files = await volume();
    const node = files.node(segments[0]!);
    const end = endOfContent(node.content, headerBytes);
    node.write(Buffer.alloc(700), end - 700);
    const error = await refusal(files);
    expect(error.code).toBe('corrupt');
    expect(error.message).toMatch(/00000001\.log is corrupt at byte \d+: frame \d+ is missing/);
  });
});

describe('opening a log after a crash', () => {
  test('removes incomplete files', async () => {
    const files = await volume();
    for (const path of [`${identityFile}.tmp`, '/v/log/00000005.spare', '/v/log/00000003.spare']) {
      await files.create(path);
    }
    expect(asText(await openLog(files))).toBe(acknowledged);
    expect((await files.list(dirname(identityFile))).sort()).toEqual(['identity.json']);
    expect((await files.list('/v/log')).sort()).toEqual(
      [...segments, spare].map((path) => path.slice('/v/log/'.length)),
    );
  });

  test('removes an incomplete write at the end, and reports its file, offset and size', async () => {
    const files = await volume();
    const path = segments[2]!;
    const lastByte = endOfContent(files.node(path).content, headerBytes);
    const end = Math.ceil(lastByte / sectorBytes) * sectorBytes;
    files.node(path).write(Buffer.alloc(sectorBytes, 7), 4096 - sectorBytes);
    const { cut, ...state } = await openLog(files);
    expect(cut).toEqual({ file: path, offset: end, bytes: 4096 - end });
    expect(asText(state)).toBe(acknowledged);
    expect(asText(await openLog(files))).toBe(acknowledged);
  });
});
