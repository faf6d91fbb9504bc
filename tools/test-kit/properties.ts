import * as fc from 'fast-check';
import { test as vitestTest } from 'vitest';

const setting = (name: string, otherwise: number) => Number(process.env[name] ?? otherwise);

/** Multiplies the number of runs of each property. `test:long` sets it to 10 or more. */
const depth = setting('PROPERTY_DEPTH', 0.3);
/** True in `test:long`, where a test may run more variants or seeds. */
export const isDeep = depth > 1;
/** A fixed seed, so that each run uses the same values. */
const seed = setting('PROPERTY_SEED', 1);

/** The number of runs for a property that needs more or fewer than the default of 100. */
export const runs = (count: number): number => Math.ceil(count * depth);

fc.configureGlobal({ seed, numRuns: runs(100) });

/** Any code point but a surrogate. fast-check's units `binary` and `grapheme` build a table of them all, which takes seconds. */
export const anyCharacter = fc
  .nat(0x10ffff - 0x800)
  .map((number) => String.fromCodePoint(number < 0xd800 ? number : number + 0x800));

/** Like `Math.random`, but with the same numbers in each run. */
export function seededRandom(): () => number {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/** Tests that a property holds for all values of the arbitraries. A failure prints its seed. */
function prop<Values extends [unknown, ...unknown[]]>(
  arbitraries: { [K in keyof Values]: fc.Arbitrary<Values[K]> },
  options: fc.Parameters<Values> = {},
) {
  return (name: string, holds: (...values: Values) => unknown): void => {
    const property = fc.property<Values>(...arbitraries, async (...values) => {
      // The last argument is the context of the run.
      await holds(...(values.slice(0, -1) as Values));
    });
    vitestTest(name, () => fc.assert(property, options));
  };
}

/**
 * Vitest's `test`, with `test.prop` for properties. The package @fast-check/vitest offers the same, but takes seconds
 * to load in each process.
 */
export const test: typeof vitestTest & { readonly prop: typeof prop } = Object.assign(
  vitestTest.extend({}),
  { prop },
);
export { fc };
