import { readFile } from 'node:fs/promises';
import { warnings } from '@quorate/test-kit/warnings';
import { expect, it, vi } from 'vitest';

/** Loads the module again, because a process shows each warning only once. */
async function setUp() {
  vi.resetModules();
  return { ...(await import('./json.js')), texts: warnings() };
}

const systemError: unknown = await readFile('missing').catch((error: unknown) => error);

it.each([false, true])(
  'each kind of changed content causes one warning, and is stored with strict: %s',
  async (strict) => {
    const { jsonOf, texts } = await setUp();
    const changed = [NaN, -Infinity, Infinity, new Date('never'), systemError];
    for (const value of [...changed.map((part) => ({ list: [{ part }] })), changed]) {
      expect(jsonOf(value, strict)).toBe(JSON.stringify(value));
    }
    expect(texts).toEqual([
      expect.stringContaining("NaN in the field 'part' as null"),
      expect.stringContaining("Infinity in the field 'part' as null"),
      expect.stringContaining("an invalid Date in the field 'part' as null"),
      expect.stringContaining("an Error in the field 'part' without its message"),
    ]);
  },
);

it('a value that is itself NaN causes a warning', async () => {
  const { jsonOf, texts } = await setUp();
  expect(jsonOf(NaN, true)).toBe('null');
  expect(texts).toEqual([expect.stringContaining('NaN in the value')]);
});

it('content that JSON keeps, or that toJSON leaves out, causes no warning', async () => {
  const { jsonOf, texts } = await setUp();
  const circular = { hidden: NaN, self: {}, toJSON: () => 'short' };
  circular.self = circular;
  const error = Object.assign(new Error(), { code: 1, message: 'kept' });
  jsonOf([null, 'NaN', -0, new Date(0), { omitted: undefined }, circular, error], true);
  expect(texts).toEqual([]);
});

it('a getter that fails during the check does not fail the write', async () => {
  const { jsonOf } = await setUp();
  const unread = [{ amount: 1 }];
  const value = {
    get amount() {
      return unread.pop()!.amount;
    },
  };
  expect(jsonOf(value, true)).toBe('{"amount":1}');
});
