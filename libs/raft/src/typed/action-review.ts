import { warnOnce } from '../warn-once.js';
import { type Fields, kindOf } from '../values/kinds.js';
import { type EncodedResult, isObject, resultAnswer } from './calls.js';
import type { Definition } from './definition.js';
import { hasItems, itemsOf } from './drafts/new-objects.js';
import type { Transaction } from './drafts/transaction.js';

const largeResultCharacters = 16 * 1024;
/** Watching an object takes time, and a constant is usually among the first that an action stores. */
const watchedPerAction = 1000;

const watchedCounts = new WeakMap<Definition, Map<string, number>>();
const watchedItems = new WeakMap<object, unknown[]>();

/** Whether a result was meant as the next state. */
type Likeness = 'likely' | 'maybe' | 'no';

/** Warns of likely mistakes in one run of an action. It refuses none, because a correct action can look the same. */
export class ActionReview {
  private readonly answer: EncodedResult;
  private readonly returnsView: boolean;
  private readonly isNextState: Likeness;

  /** Call this while the transaction runs. @throws UnstorableError */
  constructor(
    private readonly definition: Definition,
    private readonly action: string,
    private readonly transaction: Transaction,
    state: unknown,
    result: unknown,
  ) {
    if (transaction.run?.newObjects?.dictionaries.hasMissedClass) {
      warnOnce(
        `The action ${action} reads constructor of a {} that it has stored, but objects of the state have none. A merge that ` +
          'tests constructor === Object then loses data. Merge first, into {} or plainCopy(object), and store the result.',
      );
    }
    const wasListed = transaction.run?.hasListedRoot === true;
    this.answer = resultAnswer(result);
    this.returnsView = isObject(result) && transaction.baseOf(result) !== result;
    this.isNextState =
      isObject(result) && !this.returnsView && kindOf(result) === kindOf(state)
        ? this.likenessOf(result, state as object, wasListed)
        : 'no';
  }

  /** Returns the encoded result. */
  finish(hasChanged: boolean): EncodedResult {
    const { action, answer, isNextState } = this;
    if (isNextState === 'likely' || (isNextState === 'maybe' && !hasChanged)) {
      warnOnce(
        `The action ${action} seems to return a new state, but a result is not stored. Change the state in place, as in ` +
          'state.n++. To only read, use read().',
      );
    }
    if (!hasChanged) return answer;
    if (this.returnsView && String(answer).length > largeResultCharacters) {
      warnOnce(
        `The action ${action} returns a large part of the state, which each call copies into the log. Methods such as set, ` +
          'add and sort return their whole collection. Put the body of the action in braces, and return only what callers need.',
      );
    }
    this.watchStoredObjects();
    return answer;
  }

  /** Finds a constant that was changed before it was stored. `NewObjects` can undo only the later changes. */
  private watchStoredObjects(): void {
    const { definition, action, transaction } = this;
    if (!transaction.hasCopies) return;
    const counts = watchedCounts.get(definition) ?? new Map<string, number>();
    const count = counts.get(action) ?? 0;
    if (count >= watchedPerAction) return;
    const objects = transaction.copiedObjects().slice(0, watchedPerAction);
    watchedCounts.set(definition, counts.set(action, count + objects.length));
    for (const object of objects) {
      const items = watchedItems.get(object);
      if (items === undefined) watchedItems.set(object, itemsOf(object));
      else if (!hasItems(object, items)) {
        warnOnce(
          `The action ${action} stores an object from outside the state that has changed since an earlier call. If the action ` +
            'changes it, later calls get the data of earlier ones. Begin with a copy: plainCopy(object).',
        );
      }
    }
  }

  /** @param wasListed whether the action has listed the state. Otherwise that would take too long here. */
  private likenessOf(result: object, state: object, wasListed: boolean): Likeness {
    if (kindOf(result) !== 'Object') return likenessOfCollection(result, state, wasListed);
    const [next, present] = [result as Fields, state as Fields];
    const names = Object.keys(next);
    const isKnown = (name: string) => name in present;
    const isWhole = wasListed && Object.keys(present).every((name) => Object.hasOwn(next, name));
    if (!isWhole && (names.length === 0 || !names.every(isKnown))) return 'no';
    if (names.some((name) => differInType(next[name], present[name]))) return 'no';
    const other = names.filter((name) => !isKnown(name) || !Object.is(next[name], present[name]));
    if (!isWhole) return wasListed || other.length > 0 ? 'maybe' : 'no';
    const changed = other.filter((name) => !isKnown(name) || !areEqual(next[name], present[name]));
    if (changed.length === 0) return 'no';
    // A report can add a total to the fields of a state, or convert each entry of a Record.
    const isRecord = Object.keys(this.definition.initial).length === 0;
    const isUpdate = isRecord
      ? changed.length === 1 && (names.length > 1 || !changed.some(isKnown))
      : changed.some(isKnown);
    return isUpdate ? 'likely' : 'maybe';
  }
}

function likenessOfCollection(result: object, state: object, wasListed: boolean): Likeness {
  const next = itemsOf(result);
  if (next.length === 0) return 'no';
  if (!wasListed) return 'maybe';
  const [present, kept] = [itemsOf(state), new Set(next)];
  if (next.length > present.length && present.every((item) => kept.has(item))) return 'likely';
  return next.length === present.length && areEqual(result, state) ? 'no' : 'maybe';
}

function differInType(one: unknown, other: unknown): boolean {
  if ((one ?? null) === null || (other ?? null) === null) return false;
  return typeof one !== typeof other || kindOf(one) !== kindOf(other);
}

function areEqual(one: unknown, other: unknown): boolean {
  return resultAnswer(one) === resultAnswer(other);
}
