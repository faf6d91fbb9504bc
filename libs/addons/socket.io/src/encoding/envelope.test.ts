import { runInNewContext } from 'node:vm';
import { MessageType } from 'socket.io-adapter';
import { describe, expect, it } from 'vitest';
import type { Envelope, Message } from '../messages.js';
import { decode, encode } from './envelope.js';

const { BROADCAST, SERVER_SIDE_EMIT } = MessageType;

function envelopeOf(value: unknown, type: MessageType = SERVER_SIDE_EMIT): Envelope {
  return {
    from: 'a',
    number: 1,
    message: { type, nsp: '/', data: { value } } as unknown as Message,
  };
}

function received(value: unknown, type?: MessageType, hasDefaultParser?: boolean): unknown {
  const { message } = decode(encode(envelopeOf(value, type), hasDefaultParser));
  return (message as unknown as { data: { value: unknown } }).data.value;
}

const circular: Record<string, unknown> = {};
circular.items = new Set([circular]);
const shared = { at: new Date(0) };

class Secret {
  readonly #text = 'text';
  reveal(): string {
    return this.#text;
  }
}

describe.each([
  ['an event for a custom parser', BROADCAST, false],
  ['a message between servers', SERVER_SIDE_EMIT, true],
])('in %s', (_, type, hasDefaultParser) => {
  it.each<[string, unknown]>([
    ['JSON', { list: [1, 'two', null, true], text: '\0b' }],
    ['undefined', { field: undefined, list: [undefined] }],
    ['every number', [Number.NaN, Infinity, -Infinity, 0]],
    ['negative zero', -0],
    ['a Date', [new Date(1), new Date(Number.NaN)]],
    ['a Set', new Set(['\0', new Date(0), new Set([Buffer.from([1])])])],
    ['a Map', new Map<unknown, unknown>([[{ id: 1 }, new Map([[1, undefined]])]])],
    ['a RegExp', /a\/b/giu],
    ['a URL', new URL('https://example.com/a?b')],
    ['a Buffer', Buffer.from([0, 255])],
    ['typed arrays', [new Uint8Array([1, 2, 3]).subarray(1), new Float64Array([0.5])]],
    ['raw bytes', [new Uint8Array([1, 2]).buffer, new DataView(new ArrayBuffer(3), 1)]],
    ['an Error', Object.assign(new TypeError('no', { cause: new Set([1]) }), shared)],
    ['an object that appears twice', [shared, shared]],
  ])('%s arrives unchanged', (_name, value) => {
    expect(received(value, type, hasDefaultParser)).toStrictEqual(value);
  });

  it.each<[string, unknown]>([
    ['a BigInt', 1n],
    ['a Promise', Promise.resolve()],
    ['a WeakMap', new Map([[1, new WeakMap()]])],
    ['a Secret', new Secret()],
    ['a circular reference', circular],
  ])('%s is rejected, with the name of its field', (what, items) => {
    expect(() => received({ items }, type, hasDefaultParser)).toThrow(
      `${what} in the field 'items'`,
    );
  });
});

it('an instance arrives as the result of its toJSON, or with its fields', () => {
  class User {
    readonly roles = new Set(['editor']);
    readonly greet = () => 'hello';
  }
  class Day extends Date {
    override toJSON(): string {
      return 'Monday';
    }
  }
  const account = { password: 'secret', toJSON: () => shared };
  const file = { toJSON: () => Buffer.from([1]) };
  expect(received([new User(), new Day(), account, file])).toStrictEqual([
    { roles: new Set(['editor']) },
    'Monday',
    shared,
    Buffer.from([1]),
  ]);
});

it('an Error of another class keeps its name and stack, and gains no visible fields', () => {
  const error = new DOMException('too late', 'TimeoutError');
  const { name, message, stack } = error;
  expect(received(error)).toMatchObject({ name, message, stack });
  expect(Object.keys(received(error) as Error)).toEqual([]);
});

it.each([() => 1, Symbol('a')])('only an event may omit %s', (field) => {
  expect(received({ field }, BROADCAST)).toStrictEqual({});
  expect(() => received({ field })).toThrow(`a ${typeof field} in the field 'field'`);
});

it('an event for the default parser is only its JSON, as on one server', () => {
  const value = [new Date(0), new Set([1]), Promise.resolve()];
  expect(received(value, BROADCAST, true)).toEqual(JSON.parse(JSON.stringify(value)));
});

it('a field named __proto__ stays a field', () => {
  const value: unknown = JSON.parse('{"__proto__":{"__proto__":-0},"constructor":-0}');
  expect(Object.entries(received(value) as object)).toEqual(Object.entries(value as object));
});

it('the size of a note does not multiply with the length of a field name', () => {
  const value = { ['x'.repeat(10_000)]: Array.from({ length: 100 }, () => -0) };
  expect(encode(envelopeOf(value)).length).toBeLessThan(30_000);
});

it('an ArrayBuffer of another realm arrives with its bytes', () => {
  const foreign: unknown = runInNewContext('Uint8Array.of(255, 1).buffer');
  expect(received(foreign, BROADCAST, true)).toEqual(Buffer.from([255, 1]));
});
