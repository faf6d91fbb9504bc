import { runs } from '@quorate/test-kit/properties';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LogWrite } from '../../core/effects.js';
import { logWrite } from '../../testing/writes.js';
import { FrameEncoder, frameBytes, readFrame } from './frame.js';
import type { FrameContent } from './records.js';
import { endOfPage, pageBytes, sectorBytes } from './sectors.js';
import { classifyTail } from './torn-tail.js';

const mark = 0x5eed;
const number = 5;
const segmentId = { mark, number };
const sequence = 7;
const segmentBytes = 16 * sectorBytes;
const sealAt = sectorBytes - 4;

function frameOf(write: Partial<LogWrite>): FrameContent {
  return { batch: [logWrite(write)], commit: null };
}

function valueOf(data: Buffer): FrameContent {
  return frameOf({ entries: [{ index: 1, term: 1, type: 'command', data }] });
}

function encoded(content: FrameContent, parts: { bytes?: number; segment?: number } = {}): Buffer {
  const place = { bytes: frameBytes(content), segment: number, sequence, inFlight: 0, ...parts };
  return Buffer.from(new FrameEncoder(mark).encode(content, place));
}

/** The content of a file before it becomes this segment: zeros, or a frame of an earlier segment. */
const before = fc.option(fc.integer({ min: 1, max: number - 1 }), { nil: null }).map((earlier) => {
  if (earlier === null) return Buffer.alloc(segmentBytes);
  const content = valueOf(Buffer.alloc(segmentBytes - 200, 0xee));
  return encoded(content, { bytes: segmentBytes, segment: earlier });
});

/** Data with a different share of zeros, in the middle. Zeros look like sectors that were never written. */
const data = fc
  .tuple(fc.nat(2000), fc.nat(2000), fc.nat(1500), fc.integer({ min: 1, max: 255 }))
  .map(([before, zeros, after, byte]) =>
    Buffer.concat([Buffer.alloc(before, byte), Buffer.alloc(zeros), Buffer.alloc(after, byte)]),
  );
const position = fc.integer({ min: 1, max: 3 }).map((sector) => sector * sectorBytes);
const isLost = fc.func<[number], boolean>(fc.boolean());

/** The file after a crash during a write: the lost sectors still have their content from before. */
function torn(written: Buffer, before: Buffer, isLost: (sector: number) => boolean): Buffer {
  const left = Buffer.from(written);
  for (let at = 0; at < left.length; at += sectorBytes) {
    if (isLost(at)) before.copy(left, at, at, at + sectorBytes);
  }
  return left;
}

describe('the end of the last segment', () => {
  test('is clean if nothing was written there', async () => {
    await fc.assert(
      fc.property(before, position, (segment, at) => {
        expect(classifyTail(segment, at, sequence, segmentId)).toEqual({ kind: 'clean' });
      }),
    );
  });

  test('ignores a frame of an earlier segment, even if it has the next sequence number', () => {
    const segment = Buffer.alloc(segmentBytes);
    segment.set(encoded(valueOf(Buffer.alloc(2000, 1)), { segment: number - 1 }), sectorBytes);
    expect(readFrame(segment, sectorBytes, sequence, segmentId)).toBeNull();
    expect(classifyTail(segment, sectorBytes, sequence, segmentId)).toEqual({ kind: 'clean' });
  });

  test('is torn, up to the last written sector, if any sectors of the last frame did not reach the disk', async () => {
    await fc.assert(
      fc.property(before, position, data, isLost, (before, position, data, isLost) => {
        const frame = encoded(valueOf(data));
        const written = Buffer.from(before);
        written.set(frame, position);
        const segment = torn(written, before, isLost);
        const asFound = Buffer.from(segment);
        // If only sectors of zeros are lost, in a file of zeros, the frame is complete.
        fc.pre(readFrame(segment, position, sequence, segmentId) === null);
        expect(segment.equals(asFound)).toBe(true);
        let end = position + frame.length;
        while (end > position && isLost(end - sectorBytes)) end -= sectorBytes;
        const tail = classifyTail(segment, position, sequence, segmentId);
        expect(tail).toEqual(end === position ? { kind: 'clean' } : { kind: 'torn', end });
      }),
      { numRuns: runs(200) },
    );
  });

  test('is damaged if any byte of a complete frame has changed, except for the seals', async () => {
    await fc.assert(
      fc.property(before, position, data, fc.nat(), fc.nat(254), (before, at, data, n, bits) => {
        const frame = encoded(valueOf(data));
        const changed = n % frame.length;
        frame.writeUInt8(frame.readUInt8(changed) ^ (bits + 1), changed);
        const segment = Buffer.from(before);
        segment.set(frame, at);
        const found = readFrame(segment, at, sequence, segmentId);
        if (changed % sectorBytes < sealAt) {
          expect(found).toBeNull();
          expect(classifyTail(segment, at, sequence, segmentId).kind).toBe('damaged');
        } else {
          expect(found?.asWritten()).toEqual(encoded(valueOf(data)));
        }
      }),
      { numRuns: runs(200) },
    );
  });

  test('is damaged if a frame is missing and a later durable one exists', () => {
    const segment = Buffer.alloc(segmentBytes);
    segment.set(encoded(valueOf(Buffer.from('value'))), 3 * sectorBytes);
    expect(classifyTail(segment, sectorBytes, sequence - 1, segmentId)).toEqual({
      kind: 'damaged',
      found: `frame ${sequence - 1} is missing, but a later frame is at byte ${3 * sectorBytes}`,
    });
  });

  test('is damaged if the next frame has the wrong sequence number', () => {
    const segment = Buffer.alloc(segmentBytes);
    segment.set(encoded(valueOf(Buffer.from('value'))), sectorBytes);
    expect(classifyTail(segment, sectorBytes, sequence + 1, segmentId).kind).toBe('damaged');
  });

  test('is damaged if there is data after a torn frame that no concurrent write explains', () => {
    const segment = Buffer.alloc(segmentBytes);
    const frame = encoded(valueOf(Buffer.alloc(2000, 1)));
    const end = sectorBytes + frame.length;
    segment.set(frame, sectorBytes);
    segment.fill(0, 3 * sectorBytes, 4 * sectorBytes);
    expect(classifyTail(segment, sectorBytes, sequence, segmentId)).toEqual({ kind: 'torn', end });
    segment.fill(0xff, end, end + sectorBytes);
    expect(classifyTail(segment, sectorBytes, sequence, segmentId).kind).toBe('damaged');
  });

  test('is damaged if a frame is longer than the rest of the file', () => {
    const segment = Buffer.alloc(segmentBytes);
    segment.set(encoded(valueOf(Buffer.alloc(2000, 1))), sectorBytes);
    const cut = segment.subarray(0, 4 * sectorBytes);
    expect(readFrame(cut, sectorBytes, sequence, segmentId)).toBeNull();
    expect(classifyTail(cut, sectorBytes, sequence, segmentId).kind).toBe('damaged');
  });

  test('ignores a frame of another volume that a client stored as a value', () => {
    const content = frameOf({ hardState: { term: 9, votedFor: 'n1' } });
    const place = { bytes: sectorBytes, segment: number, sequence: 8, inFlight: 0 };
    const foreign = new FrameEncoder(mark + 1).encode(content, place);
    const value = Buffer.concat(Array.from({ length: 5 * sectorBytes }, () => foreign));
    const frame = encoded(valueOf(value.subarray(0, 4 * sectorBytes)));
    const segment = Buffer.alloc(segmentBytes);
    segment.set(frame.subarray(sectorBytes), 2 * sectorBytes);
    expect(classifyTail(segment, sectorBytes, sequence, segmentId).kind).toBe('torn');
  });
});

/** Three frames that were in flight at the same time. Each has its own pages. */
function concurrentFrames(sizes: readonly number[]): { segment: Buffer; starts: number[] } {
  const parts = sizes.map((size, inFlight) => {
    const content = valueOf(Buffer.alloc(size, 7));
    const bytes = endOfPage(frameBytes(content));
    const place = { bytes, segment: number, sequence: sequence + inFlight, inFlight };
    return Buffer.from(new FrameEncoder(mark).encode(content, place));
  });
  const starts = parts.map((_, at) => Buffer.concat(parts.slice(0, at)).length + pageBytes);
  return {
    segment: Buffer.concat([Buffer.alloc(pageBytes), ...parts, Buffer.alloc(pageBytes)]),
    starts,
  };
}

const sizes = fc.array(fc.integer({ min: 1, max: 9000 }), { minLength: 3, maxLength: 3 });

describe('frames that were in flight at the same time', () => {
  test('are torn if any of their sectors did not reach the disk', async () => {
    await fc.assert(
      fc.property(sizes, isLost, (sizes, isLost) => {
        const { segment: written, starts } = concurrentFrames(sizes);
        const segment = torn(written, Buffer.alloc(written.length), isLost);
        const first = starts.findIndex(
          (at, n) => readFrame(segment, at, sequence + n, segmentId) === null,
        );
        fc.pre(first !== -1);
        const tail = classifyTail(segment, starts[first]!, sequence + first, segmentId);
        const isBlank = segment.subarray(starts[first]).every((byte) => byte === 0);
        expect(tail.kind).toBe(isBlank ? 'clean' : 'torn');
      }),
      { numRuns: runs(200) },
    );
  });

  test('are damaged if a byte of one has changed, even if later ones did not reach the disk', async () => {
    await fc.assert(
      fc.property(sizes, fc.nat(2), fc.nat(), fc.nat(2), (sizes, one, n, left) => {
        const { segment, starts } = concurrentFrames(sizes);
        const at = starts[one]!;
        const changed = at + (n % frameBytes(valueOf(Buffer.alloc(sizes[one]!))));
        fc.pre(changed % sectorBytes < sealAt);
        segment.writeUInt8(segment.readUInt8(changed) ^ 0x10, changed);
        segment.fill(0, starts[one + 1 + left] ?? segment.length);
        expect(readFrame(segment, at, sequence + one, segmentId)).toBeNull();
        expect(classifyTail(segment, at, sequence + one, segmentId).kind).toBe('damaged');
      }),
      { numRuns: runs(200) },
    );
  });

  test('are damaged if one is missing that was durable before a later one was written', () => {
    const { segment, starts } = concurrentFrames([10, 10, 10]);
    segment.fill(0, starts[0], starts[1]);
    expect(classifyTail(segment, starts[0]!, sequence, segmentId).kind).toBe('torn');
    const last = { bytes: pageBytes, segment: number, sequence: sequence + 2, inFlight: 1 };
    segment.set(new FrameEncoder(mark).encode(frameOf({}), last), starts[2]);
    expect(classifyTail(segment, starts[0]!, sequence, segmentId)).toEqual({
      kind: 'damaged',
      found: `frame ${sequence} is missing, but a later frame is at byte ${starts[2]}`,
    });
  });
});
