import { readFile } from 'node:fs/promises';
import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { jsonOf } from './json.js';

const systemError: unknown = await readFile('missing').catch((error: unknown) => error);

class Money {
  readonly #cents = 500;
  cents() {
    return this.#cents;
  }
}
const amounts = new WeakMap<object, number>();
class CompiledMoney {
  get cents() {
    return amounts.get(this);
  }
}

it.each<[string, unknown]>([
  ['the object', new Money()],
  ['the object', new (class extends Money {})()],
  ['the object', new CompiledMoney()],
  ['an invalid Date', { toJSON: () => null, valueOf: () => NaN }],
  ['NaN', NaN],
  ['Infinity', Infinity],
  ['-Infinity', -Infinity],
  ['an invalid Date', new Date('never')],
  ['an invalid Date', runInNewContext('new Date(NaN)')],
  ['the Error', new Error('lost')],
  ['the Error', systemError],
  ['the Error', runInNewContext('Object.assign(new Error("lost"), { code: 1 })')],
  ['the Set', new Set([1])],
  ['the Map', new Map([['a', 1]])],
  ['the Map', Object.assign(new Map([['a', 1]]), { name: 'kept' })],
  ['the Promise', Promise.resolve(1)],
  ['the RegExp', /a/],
  ['the ArrayBuffer', new ArrayBuffer(1)],
  ['the DataView', new DataView(new ArrayBuffer(1))],
])('rejects %s wherever it is, and names its field (%#)', (what, part) => {
  expect(() => jsonOf(part)).toThrow(`JSON would store ${what}`);
  const instance = new (class {
    part = part;
  })();
  for (const value of [{ list: [{ part }] }, instance, { toJSON: () => ({ part }) }]) {
    expect(() => jsonOf(value)).toThrow(`${what} in the field 'part'`);
  }
});

it('accepts content that JSON keeps, undefined fields, and what toJSON leaves out', () => {
  const circular = { hidden: NaN, self: {}, toJSON: () => 'short' };
  circular.self = circular;
  const value = [
    [null, 'NaN', '{}', -0, {}, Object.create(null), { omitted: undefined, method: () => 1 }],
    [new Date(0), new URL('http://n1'), Buffer.from('a'), new Uint8Array(), new Uint8Array(1)],
    [circular, Object.assign(new Map([[1, 2]]), { toJSON: () => [[1, 2]] })],
    [Object.assign(new Error(), { code: 1, message: 'kept' }), { constructor: 'text' }],
    [{ toJSON: () => null }, Object.assign(new Money(), { currency: 'EUR' })],
    runInNewContext('[new (class Form { validate() {} })()]'),
    runInNewContext('[{}, new Date(0), new (class Empty {})()]'),
  ];
  expect(jsonOf(value)).toBe(JSON.stringify(value));
});

it('a getter that fails during the check does not fail the write', () => {
  const unread = [{ amount: 1 }];
  const value = {
    get amount() {
      return unread.pop()!.amount;
    },
  };
  expect(jsonOf(value)).toBe('{"amount":1}');
});
