import { extensionNames } from '../replica/check-machine.js';
import type { RaftExtensions } from '../replica/state-machine.js';

/** The extensions of a state machine that is made of several parts. Each member comes from the first part that has it. */
export function joinExtensions<Result>(
  ...parts: readonly RaftExtensions<Result>[]
): RaftExtensions<Result> {
  const joined = {};
  for (const name of Object.keys(extensionNames)) {
    const part = parts.find((candidate) => name in candidate);
    if (part === undefined) continue;
    // A value is read anew each time, because it may be a getter.
    const get = (): unknown => Reflect.get(part, name);
    const member = get();
    const property =
      typeof member === 'function' ? { value: member.bind(part) as unknown } : { get };
    Object.defineProperty(joined, name, property);
  }
  return joined;
}
