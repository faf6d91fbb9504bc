import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseQuery } from './query.js';

const seeded = { seed: 1, numRuns: 500 };

test('a query has the parameters that URLSearchParams has encoded', async () => {
  const text = fc.string({
    unit: fc.constantFrom('a', '2', ' ', '+', '%', '&', '=', '#', '\0', 'é', '😀'),
  });
  await fc.assert(
    fc.property(fc.dictionary(text, text), (parameters) => {
      expect(parseQuery(new URLSearchParams(parameters).toString())).toEqual(parameters);
    }),
    seeded,
  );
});

test('no text makes the parser throw, replace a byte or change a prototype', async () => {
  const unit = fc.constantFrom('%', '&', '=', '+', 'f', '%ff', '%C3', '%A9', '__proto__');
  await fc.assert(
    fc.property(fc.string({ unit }), (text) => {
      const query = parseQuery(text);
      expect(JSON.stringify(query)).not.toContain('\uFFFD');
      expect(Object.getPrototypeOf(query)).toBe(Object.prototype);
    }),
    seeded,
  );
});
