import type { RaftExtensions } from '../replica/state-machine.js';

/** The compiler checks that this list is complete. */
const names = Object.keys({
  features: true,
  postpones: true,
  checkProposal: true,
  delayProposal: true,
  deadlines: true,
  expired: true,
  sessionEnded: true,
  clusterReplaced: true,
  resultBytes: true,
  maxKeptResultBytes: true,
  keptResultsCounted: true,
  configurationApplied: true,
  useKeys: true,
  listApplied: true,
  commandSkipped: true,
  otherEncoding: true,
  opening: true,
  unreadiness: true,
  neverReplayUpTo: true,
} satisfies Record<keyof RaftExtensions, true>);

/** The extensions of a state machine that is made of several parts. Each member comes from the first part that has it. */
export function joinExtensions<Result>(
  ...parts: readonly RaftExtensions<Result>[]
): RaftExtensions<Result> {
  const joined = {};
  for (const name of names) {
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
