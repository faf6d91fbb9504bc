import { copy, type Fields, isScalar, itemsOf, kindOf } from '@quorate/raft/typed-support';
import { isObject } from '../calls.js';
import { ArrayDraft } from './array-draft.js';
import { mapDraft, setDraft } from './collection-drafts.js';
import { mustBeConstant } from './constants.js';
import { type Contents, type Edit, type Leaf, ownContents } from './content.js';
import type { Draft, Views } from './draft.js';
import { ObjectDraft } from './object-draft.js';
import { type Action, ActiveRun, Attempts } from './run.js';

const largeCount = 4096;
const pollutionMessage =
  'it has changed a built-in object through a key such as __proto__, and that change was undone. ' +
  'Keep such keys in a Map, or in Object.create(null) instead of {}';

/**
 * Calls `work` with a view of the root. It calls it again if a library inspects a Map or a Set, or
 * if `Dictionaries` asks for it.
 */
export function transact<T>(
  root: object,
  work: (state: unknown, transaction: Transaction) => T,
  contents: Contents = ownContents,
  action?: Action,
): T {
  const attempts = new Attempts(action);
  for (;;) {
    const transaction = new Transaction(contents);
    const run = transaction.begin(attempts);
    let outcome: { result: T } | undefined;
    let error: unknown;
    try {
      outcome = { result: work(transaction.viewOf(root), transaction) };
    } catch (thrown) {
      error = thrown;
    }
    // This comes first, because all other code relies on the built-in objects.
    const hasPolluted = action?.builtIns.restore() === true;
    transaction.end();
    if (hasPolluted) attempts.dictionaries?.missedUnsafeKey();
    if (run.startsAgain()) continue;
    if (hasPolluted) throw new TypeError(pollutionMessage);
    if (outcome === undefined) throw run.missedNames?.explain(error) ?? error;
    return outcome.result;
  }
}

/**
 * One action's or query's access to the state. It never changes the state, and no object of the state ever reaches
 * the application. The cost depends on the objects that are used, not on the size of the state.
 */
export class Transaction implements Views {
  run: ActiveRun | null = null;
  private readonly drafts = new Map<unknown, Draft>();
  /** The base of each view. In `edits`, also the copy of each new object. */
  private readonly bases = new Map<unknown, object>();

  constructor(private readonly contents: Contents = ownContents) {}

  begin(attempts: Attempts): ActiveRun {
    return (this.run = new ActiveRun(this.bases, attempts));
  }

  end(): void {
    this.run?.newObjects?.restore();
    this.run = null;
    // The workspace needs this memory.
    if (this.bases.size > largeCount) for (const map of [this.drafts, this.bases]) map.clear();
  }

  viewOf(stored: unknown): unknown {
    if (!isObject(stored)) return this.run === null ? stored : this.run.read(stored);
    let draft = this.drafts.get(stored);
    if (draft === undefined) {
      this.run?.heap.step();
      draft = draftOf(stored, this.contents, this);
      this.drafts.set(stored, draft);
      this.bases.set(draft.view, stored);
    }
    return draft.view;
  }

  baseOf(value: unknown): unknown {
    return typeof value === 'object' ? (this.bases.get(value) ?? value) : value;
  }

  toStore(value: unknown, key: unknown): unknown {
    if (typeof value === 'string' || Number.isNaN(value)) this.run?.copies(value);
    if (isScalar(value)) return value;
    return copy(
      value,
      `the state's ${isScalar(key) ? String(key) : 'entry'}`,
      this.bases,
      this.run?.copies,
    );
  }

  /**
   * The objects that were changed, each with its edit.
   * @throws TypeError if something cannot be stored, or must not be: see `check`
   */
  edits(): [object, Edit][] {
    const edits: [object, Edit][] = [];
    for (const draft of this.drafts.values()) {
      this.run?.heap.step();
      const edit = draft.edit();
      if (edit !== null) edits.push([draft.base, edit]);
    }
    if (this.run !== null) this.#check(this.run);
    return edits;
  }

  #check(run: ActiveRun): void {
    const { bases, drafts } = this;
    run.missedNames?.mustPassClassTests();
    run.mustCreateNoNaN();
    if (run.newObjects === null) return;
    run.newObjects.reportDiscarded(bases);
    // After the views come the application's objects of which the state gets copies.
    for (const object of [...bases.keys()].slice(drafts.size) as object[]) {
      mustBeConstant(object, run.newObjects.items.get(object) ?? itemsOf(object));
    }
  }
}

function draftOf(base: object, contents: Contents, views: Views): Draft {
  switch (kindOf(base)) {
    case 'Object':
      return new ObjectDraft(base as Fields, contents.keyed(base), views);
    case 'Array':
      return new ArrayDraft(base as unknown[], contents.list(base), views);
    case 'Map':
      return mapDraft(base, contents.keyed(base), views);
    case 'Set':
      return setDraft(base, contents.keyed(base), views);
    default:
      return leafDraft(base, contents.leaf(base));
  }
}

/** Built-in functions refuse a proxy in the place of a date or of bytes, so this view is a copy. */
function leafDraft(base: object, { value }: Leaf): Draft {
  const view = copy(value, 'state');
  const isUnchanged = () =>
    ArrayBuffer.isView(value)
      ? Buffer.compare(value, view as Uint8Array) === 0
      : Object.is(value.getTime(), (view as Date).getTime());
  return { base, view, edit: () => (isUnchanged() ? null : [copy(view, 'state')]) };
}

/** Returns the result of an action or a query. @throws TypeError if it is a promise */
export function synchronous<T>(result: T): T {
  if (!(result instanceof Promise)) return result;
  // Its rejection would end the process.
  result.catch(() => undefined);
  throw new TypeError('an action or a query cannot be async. Await before or after the call');
}
