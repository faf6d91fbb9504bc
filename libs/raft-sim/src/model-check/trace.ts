import { rules } from '../oracles/rules.js';
import type { Bound } from './bounds.js';
import { copyOf, type Model } from './model.js';
import type { NodeState, Step, Violation } from './node-states.js';

export interface Trace {
  readonly steps: readonly Step[];
  readonly violation: Violation | null;
}

/** Names a step on the command line, such as `n1.timeout`. */
export function nameOf({ before, action }: Step): string {
  return `${before.name}.${action.name}`;
}

/** Takes the named steps without any reduction. Ends at a violation, or before a step that cannot happen. */
export function replay(model: Model, names: readonly string[]): Trace {
  const state = copyOf(model.start);
  const steps: Step[] = [];
  for (const name of names) {
    const [node = '', action = ''] = name.split('.');
    const step = model.find(state, node, action);
    if (step === null) break;
    model.take(state, step);
    steps.push(step);
    const violation = model.check(state);
    if (violation !== null) return { steps, violation };
  }
  return { steps, violation: null };
}

/** Adds to the path of a search those deliveries without a state change whose responses the violation needs. */
export function traceOf(model: Model, path: readonly Step[]): Trace {
  const state = copyOf(model.start);
  let steps = path.flatMap((step) => {
    const responses = model.respond(state);
    model.take(state, step);
    return [...responses, step];
  });
  for (let at = steps.length - 1; at >= 0; at--) {
    const fewer = steps.toSpliced(at, 1);
    if (replay(model, fewer.map(nameOf)).violation !== null) steps = fewer;
  }
  return replay(model, steps.map(nameOf));
}

export function describeTrace(
  { scope, start }: Model<Bound>,
  { steps, violation }: Trace,
): string[] {
  return [
    `Start: ${scope.start?.about ?? 'No node leads.'} Entries are written as type@term.`,
    ...start.nodes.map((node) => `      ${describeNode(node)}`),
    ...steps.flatMap(({ before, after, action }, at) => [
      `${String(at + 1).padStart(3)}. ${before.name} ${action.text}`,
      ...(describeNode(before) === describeNode(after) ? [] : [`      ${describeNode(after)}`]),
    ]),
    violation === null
      ? 'No invariant is violated.'
      : `Violated: ${rules[violation.rule].name} (${rules[violation.rule].source}): ${violation.detail}.`,
  ];
}

function describeNode({
  name,
  role,
  term,
  votedFor,
  commitIndex,
  log,
  storedLog,
}: NodeState): string {
  const entries = log.slice(1).map((entry, at) => {
    if (entry === undefined) return 'compacted';
    return storedLog[at + 1]?.text === entry.text ? entry.text : `${entry.text} (not synced)`;
  });
  return `${name}: ${role} in term ${term}, votedFor ${votedFor ?? 'none'}, commit index ${commitIndex}, log: ${entries.join(', ')}`;
}
