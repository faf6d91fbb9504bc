import type { Decision } from '../checker/decisions.js';

type Decide = (...args: unknown[]) => unknown;

/** Later calls run at full speed. */
const watchedCalls = 2_000;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Reports each field that a function reads or returns, but that does not exist. The function's answers stay the same. */
export function watchFields(
  decision: Decision,
  decide: Decide,
  warn: (text: string) => void,
): Decide {
  // Only the read of a missing field reaches a prototype. A proxy around an argument would break `structuredClone`.
  const prototype = new Proxy(
    {},
    {
      get(plain, name, receiver): unknown {
        const isUnknown =
          typeof name === 'string' && !(name in plain) && !['toJSON', 'then'].includes(name);
        if (isUnknown) warn(`${decision} reads the unknown field “${name}”.`);
        return Reflect.get(plain, name, receiver);
      },
    },
  );
  function watch(value: unknown): void {
    if (!isObject(value)) return;
    if (!Array.isArray(value)) Object.setPrototypeOf(value, prototype);
    Object.values(value).forEach(watch);
  }
  let calls = 0;
  return (...args) => {
    if (++calls > watchedCalls) return decide(...args);
    const known = Object.keys(args[0] ?? {});
    watch(args);
    const answer = decide(...args);
    const hasFields =
      ['seeTerm', 'persist'].includes(decision) && isObject(answer) && !Array.isArray(answer);
    for (const name of hasFields ? Object.keys(answer) : []) {
      if (!known.includes(name)) warn(`${decision} returns the unknown field “${name}”.`);
    }
    return answer;
  };
}
