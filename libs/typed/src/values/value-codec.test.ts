import { runInNewContext } from 'node:vm';
import { fc, test } from '@quorate/test-kit/properties';
import { expect, it } from 'vitest';
import { copy } from '@quorate/raft/typed-support';
import { decode, Decoder, encode, Encoder, type Token } from './value-codec.js';

const values = fc.anything({ withBigInt: true, withDate: true, withMap: true, withSet: true });
const throughJson = (tokens: Token[]) => JSON.parse(JSON.stringify(tokens)) as Token[];
const stored = <T>(value: T) => decode(throughJson(encode(value, 'value'))) as T;
const copied = <T>(value: T) => copy(value, 'value');

test.prop([values, fc.integer({ min: 1, max: 200 })])(
  'a value survives in parts of any size',
  (value, bytes) => {
    const [encoder, decoder] = [new Encoder(value, 'value'), new Decoder()];
    for (let part = encoder.take(bytes); part.length > 0; part = encoder.take(bytes)) {
      decoder.write(throughJson(part));
    }
    expect(decoder.finish()).toEqual(value);
    expect(copied(value)).toEqual(value);
  },
);

test.prop([values, fc.nat()])(
  'tokens that are cut short, or too many, are refused',
  (value, cut) => {
    const tokens = encode(value, 'value');
    expect(() => decode(tokens.slice(0, cut % tokens.length))).toThrow('incomplete');
    expect(() => decode([...tokens, 0])).toThrow('incomplete');
  },
);

it('the format of stored values stays the same', () => {
  const set = new Set([undefined, -0.5, NaN]);
  expect(
    JSON.stringify(encode({ a: [1n, set, set, new Map([[new Date(5), Uint8Array.of(1)]])] }, '')),
  ).toBe(
    '[["Object"],2,"a",["Array"],4,["bigint","1"],["Set"],["same",2],["Map"],3,["undefined"],-0.5,["number","NaN"],2,["Date"],["Uint8Array",1],1,5,1,"AQ=="]',
  );
});

it.each([stored, copied])(
  'bytes, cycles, deep values and those of another context survive: %o',
  (pass) => {
    const bytes = Buffer.alloc(100_000, 'abcde');
    expect(pass(bytes).equals(bytes)).toBe(true);
    const cycle: unknown[] = [];
    cycle.push(cycle);
    const other = pass(cycle);
    expect(other[0]).toBe(other);
    expect(pass(JSON.parse('['.repeat(20_000) + ']'.repeat(20_000)) as unknown[]).length).toBe(1);
    expect(pass<unknown>(runInNewContext('({ a: [new Map([[1, 2]])] })'))).toEqual({
      a: [new Map([[1, 2]])],
    });
  },
);

it.each([
  [{ a: [0, () => 1] }, 'value.a[1] is a function'],
  [new Map([['k', new URL('file:///')]]), 'value.get(k) is an instance of URL'],
  [new (class Cache extends Map {})(), 'value is an instance of Cache'],
  [{ s: Symbol() }, 'value.s is a symbol'],
])('what cannot be stored is named: %#', (value, message) => {
  expect(() => stored(value)).toThrow(message);
  expect(() => copied(value)).toThrow(message);
});
