import { fc, test } from '@quorate/test-kit/properties';
import { describe, expect, it } from 'vitest';
import { bytesOf, toStored, writeStored } from './stored-bytes.js';

const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 2000 }),
  fc.string({ maxLength: 2000 }).map((text) => Buffer.from(text)),
);

describe('a stored value', () => {
  test.prop([bytes])('has the same bytes and length as the original', (value) => {
    const kept = toStored(value);
    expect(kept).toHaveLength(value.length);
    expect(bytesOf(kept).equals(value)).toBe(true);
    const written = Buffer.alloc(value.length + 3);
    writeStored(written, 3, kept);
    expect(written.subarray(3).equals(value)).toBe(true);
  });

  it('is a copy of the original', () => {
    for (const text of ['plain', 'ümläut']) {
      const value = Buffer.from(text);
      const kept = toStored(value);
      value.fill(0);
      expect(bytesOf(kept).toString()).toBe(text);
    }
  });

  it('is a string if it is short and ASCII, otherwise a byte array', () => {
    expect(toStored(Buffer.from('plain'))).toBe('plain');
    expect(toStored(Buffer.from('ümläut'))).toBeInstanceOf(Uint8Array);
    expect(toStored(Buffer.alloc(513, 'a'))).toBeInstanceOf(Uint8Array);
  });
});
