/** An action in the style of Redux returns the next state, which would be lost. Only a result that has all of the state is taken for one. */
import { type Fields, itemsOf, kindOf, kinds } from '../values/kinds.js';
import { isObject, resultAnswer } from './calls.js';
import { transact } from './drafts/transaction.js';

const trialKey = 'trial entry';

/**
 * Whether the result is the state with a difference. Call it only if the action has listed the state, because it takes as long.
 * @param initial the initial state. Without fields, the state is a Record.
 */
export function resemblesNextState(result: unknown, state: object, initial: object): boolean {
  if (!isObject(result) || kindOf(result) !== kindOf(state)) return false;
  if (kindOf(state) !== 'Object') {
    const [next, present] = [itemsOf(result), itemsOf(state)];
    const kept = new Set(next);
    return next.length > present.length && present.every((item) => kept.has(item));
  }
  const [next, present] = [result as Fields, state as Fields];
  const known = Object.keys(present);
  const isLost = (name: string) =>
    !Object.hasOwn(next, name) || differInType(next[name], present[name]);
  if (known.some(isLost)) return false;
  const changed = known.filter((name) => !areEqual(next[name], present[name]));
  // A report can add a total to the fields of a state, or convert each entry of a Record.
  if (Object.keys(initial).length > 0) return changed.length > 0;
  return changed.length > 0
    ? changed.length < known.length
    : Object.keys(next).length > known.length;
}

/**
 * Every result has all of an empty state, even `{ removed: 0 }`. So a trial run shows whether the action passes an entry on.
 * @param empty the state
 */
export function returnsEntries(empty: object, act: (state: unknown) => unknown): boolean {
  const kind = kinds[kindOf(empty) ?? 'Object'];
  const trial = kind.create(0);
  kind.put(trial, trialKey, 0, undefined);
  kind.put(trial, {}, 1, trialKey);
  try {
    return transact(trial, (state) => itemsOf(act(state) as object).includes(trialKey));
  } catch {
    return false;
  }
}

function differInType(one: unknown, other: unknown): boolean {
  if ((one ?? null) === null || (other ?? null) === null) return false;
  return typeof one !== typeof other || kindOf(one) !== kindOf(other);
}

function areEqual(one: unknown, other: unknown): boolean {
  return Object.is(one, other) || resultAnswer(one) === resultAnswer(other);
}
