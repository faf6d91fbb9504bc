import type { Call } from '../checker/calls.js';
import { reasonOf } from '../checker/reasons.js';
import type { ShownCall } from '../sandbox/outcome.js';

const fieldsOf = (value: unknown): Record<string, unknown> =>
  typeof value === 'object' && !Array.isArray(value) ? { ...value } : {};

/** Empty unless the result is an object. */
export function differingFields({ answer, expected }: ShownCall): string[] {
  const [own, paper] = [fieldsOf(answer), fieldsOf(expected)];
  return Object.keys(paper).filter(
    (name) => JSON.stringify(own[name]) !== JSON.stringify(paper[name]),
  );
}

/** Says how a call of a replayed run differs from figure 2, and why. */
export function differenceOf(call: Call): string {
  const names = differingFields(call);
  const describe = (value: unknown) =>
    names.map((name) => `${name} = ${textOf(fieldsOf(value)[name])}`).join(' and ') ||
    textOf(value);
  const verb = call.decision === 'persist' ? 'restores' : 'returns';
  return `On ${call.node}, ${call.decision} ${verb} ${describe(call.answer)}, but figure 2 of the Raft paper gives ${describe(call.expected)}. ${reasonOf(call)}`;
}

function textOf(value: unknown): string {
  if (!Array.isArray(value)) return JSON.stringify(value);
  const terms = value.slice(1).map(({ term }: { term: number }) => term);
  return `entries with the terms [${terms.join(', ')}]`;
}
