import { finished } from 'node:stream/promises';
import { fc, runs, test } from '@quorate/test-kit/properties';
import { expect, it, vi } from 'vitest';
import * as ws from 'ws';
import { frameOf, MessageReader, opcodes, upgrade } from './web-socket.js';

/** The library exports them, but its types do not. */
const { Receiver, Sender } = ws as unknown as {
  Receiver: new (options: object) => NodeJS.WritableStream;
  Sender: { frame(content: Buffer, options: object): Buffer[] };
};

const bytesOf = (length: number) => Buffer.alloc(length, 'abcde');
/** Around the lengths at which the header changes. */
const lengths = [0, 1, 5, 125, 126, 127, 65_535];

it.each(lengths)('a server reads a frame with %i bytes', (length) => {
  const read: unknown[] = [];
  const receiver = new Receiver({ isServer: true }).on('message', (one) => read.push(String(one)));
  receiver.write(frameOf(opcodes.text, bytesOf(length)));
  expect(read).toEqual([bytesOf(length).toString()]);
});

it('masks do not repeat', () => {
  const masks = Array.from({ length: 600 }, () =>
    frameOf(opcodes.text, bytesOf(0)).toString('hex'),
  );
  expect(new Set(masks).size).toBeGreaterThan(590);
});

const messages = fc.array(
  fc.array(fc.constantFrom(...lengths, 65_536), { minLength: 1, maxLength: 3 }),
  { maxLength: 4 },
);
const cuts = fc.array(
  fc.oneof(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 1, max: 70_000 })),
);

test.prop([messages, cuts])(
  'messages arrive whole, however they are split into frames and reads',
  (fragmentLengths, readLengths) => {
    const frames: Buffer[] = [];
    const expected: [number, string][] = [];
    for (const fragments of fragmentLengths.map((message) => message.map(bytesOf))) {
      fragments.forEach((fragment, i) => {
        frames.push(...Sender.frame(bytesOf(1), { opcode: opcodes.ping, fin: true }));
        expected.push([opcodes.ping, 'a']);
        const fin = i === fragments.length - 1;
        frames.push(...Sender.frame(fragment, { opcode: i === 0 ? opcodes.text : 0, fin }));
      });
      expected.push([opcodes.text, fragments.join('')]);
    }
    const read: [number, string][] = [];
    const reader = new MessageReader((opcode, content) => read.push([opcode, content.toString()]));
    let rest = Buffer.concat(frames);
    for (const length of [...readLengths, rest.length]) {
      if (rest.length > 0) reader.add(rest.subarray(0, length));
      rest = rest.subarray(length);
    }
    expect(read).toEqual(expected);
  },
);

test.prop([fc.array(fc.uint8Array({ minLength: 1 }))])(
  'any bytes are read, or refused as too long or invalid',
  (pieces) => {
    const reader = new MessageReader(() => undefined);
    try {
      for (const piece of pieces) reader.add(Buffer.from(piece));
    } catch (error) {
      expect(String(error)).toMatch(/^Error: (a message is too long|a frame is invalid)$/);
    }
  },
);

const rarely = fc.nat(11).map((number) => number === 5);
const anyFrame = fc
  .record({
    opcode: fc.constantFrom(0, 0, 1, 1, 1, 1, 9, 9, 10, 3, 7, 11, 15),
    fin: fc.constantFrom(true, true, false),
    mask: rarely,
    reservedBit: fc.tuple(rarely, fc.constantFrom(0x10, 0x20, 0x40)),
    length: fc.constantFrom(0, 1, 5, 125, 126, 300),
  })
  .map(({ length, reservedBit: [isSet, bit], ...options }) => {
    const generateMask = (mask: Buffer) => mask.fill(1);
    const frame = Buffer.concat(Sender.frame(bytesOf(length), { ...options, generateMask }));
    if (isSet) frame[0]! |= bit;
    return frame;
  });

test.prop([fc.array(anyFrame), fc.integer({ min: 1, max: 400 })], { numRuns: runs(3000) })(
  'valid and invalid frames are read or refused as the library ws does it',
  async (frames, readLength) => {
    const bytes = Buffer.concat(frames);
    const expected: unknown[] = [];
    const receiver = new Receiver({})
      .on('message', (content) => expected.push([opcodes.text, String(content)]))
      .on('ping', (content) => expected.push([opcodes.ping, String(content)]))
      .on('pong', (content) => expected.push([opcodes.pong, String(content)]));
    await finished(receiver.end(bytes)).catch(() => expected.push('refused'));

    const read: unknown[] = [];
    const reader = new MessageReader((opcode, content) => read.push([opcode, String(content)]));
    try {
      for (let at = 0; at < bytes.length; at += readLength) {
        reader.add(bytes.subarray(at, at + readLength));
      }
    } catch {
      read.push('refused');
    }
    expect(read).toEqual(expected);
  },
);

it('a message in endless tiny fragments is refused', () => {
  const reader = new MessageReader(() => undefined);
  reader.add(Buffer.from([opcodes.text, 0]));
  const fragments = Buffer.alloc(300_000, Buffer.from([opcodes.continuation, 1, 32]));
  expect(() => reader.add(fragments)).toThrow('too long');
});

it('a message that is too long is refused at its header', () => {
  const header = Buffer.from([0x81, 127, 0, 0, 0, 1, 0, 0, 0, 0]);
  expect(() => new MessageReader(() => undefined).add(header)).toThrow('too long');
});

it('an upgrade over HTTP/2 fails, and closes its stream', async () => {
  const stream = { destroy: vi.fn<() => void>() };
  const dispatch = (_: object, handler: { onUpgrade(...given: unknown[]): void }) =>
    handler.onUpgrade(200, {}, stream);
  const upgraded = upgrade({ dispatch }, 'https://node/channel', '', new AbortController().signal);
  await expect(upgraded).rejects.toThrow('HTTP/1.1');
  expect(stream.destroy).toHaveBeenCalledOnce();
});
