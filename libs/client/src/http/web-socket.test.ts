import { expect, it } from 'vitest';
import * as ws from 'ws';
import { fc, test } from '../../../../tools/vitest/properties.js';
import { frameOf, MessageReader, opcodes } from './web-socket.js';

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
  'any bytes are read, or refused as too long',
  (pieces) => {
    const reader = new MessageReader(() => undefined);
    try {
      for (const piece of pieces) reader.add(Buffer.from(piece));
    } catch (error) {
      expect(error).toEqual(new Error('a message is too long'));
    }
  },
);

it('a message that is too long is refused at its header', () => {
  const header = Buffer.from([0x81, 127, 0, 0, 0, 1, 0, 0, 0, 0]);
  expect(() => new MessageReader(() => undefined).add(header)).toThrow('too long');
});
