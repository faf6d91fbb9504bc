// Turns a student's text into a function. It runs the text, so the page must never import this file.
import type { Decision } from '../checker/decisions.js';

/** No rule needs a hundredth of this in one call with a short log. */
const maxTurns = 100_000;
let turnsLeft = 0;

/** A correct answer may nest two loops over a long log. */
function turnsFor(args: unknown[]): number {
  let entries = 0;
  for (const arg of args) {
    for (const field of Object.values(arg ?? {})) if (Array.isArray(field)) entries += field.length;
  }
  return Math.max(maxTurns, 20 * entries ** 2);
}

/** See `countTurns`. */
function $turn(): void {
  if (--turnsLeft < 0) throw new RangeError('This loop does not seem to end.');
}

/** Loads the code as a module. Rejects with what it throws meanwhile, or with an error that names the missing function. */
export async function compile(
  decision: Decision,
  code: string,
): Promise<(...args: unknown[]) => unknown> {
  const result = `export const $found = typeof ${decision} === 'function' && ${decision}`;
  // The code starts on line 1, and has a file name, so that a stack names the student's own lines.
  const text = encodeURIComponent(`${code}\n;${result}\n//# sourceURL=lab-${decision}.js`);
  const url = `data:text/javascript;charset=utf-8,${text}`;
  Object.assign(globalThis, { $turn });
  turnsLeft = maxTurns;
  const { $found: found } = (await import(/* @vite-ignore */ url)) as { $found: unknown };
  if (typeof found !== 'function') {
    throw new ReferenceError(`There is no function named ${decision}. Keep that name.`);
  }
  return (...args) => {
    turnsLeft = turnsFor(args);
    return Reflect.apply(found, undefined, args) as unknown;
  };
}

/** The innermost line of the student's code in a stack. */
export function lineIn(stack: string | null | undefined): number | undefined {
  const [, line] = /lab-[a-zA-Z]+\.js:(\d+)/.exec(stack ?? '') ?? [];
  return line === undefined ? undefined : Number(line);
}
