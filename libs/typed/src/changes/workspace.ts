import { encode } from '../values/value-codec.js';
import { BuiltIns } from '../drafts/built-ins.js';
import {
  applyEdit,
  ownContents,
  type Contents,
  type Edit,
  type Keyed,
  type Leaf,
  type List,
  type WritableContents,
} from '../drafts/content.js';
import type { Views } from '../drafts/draft.js';
import { KeyedChanges } from '../drafts/keyed-changes.js';
import { ListChanges } from '../drafts/list-changes.js';
import { transact, type Transaction } from '../drafts/transaction.js';
import { type Patch, Paths } from './patch.js';

/** The values in a workspace were checked and copied by the transaction that wrote them. */
const asStored: Views = {
  run: null,
  viewOf: (value) => value,
  baseOf: (value) => value,
  toStore: (value) => value,
};

/**
 * The state with the changes of several actions on top of it. The state itself changes only when the log has accepted
 * them. The state must not change while the workspace is used, so use a workspace without `await`.
 */
export class Workspace implements Contents {
  private readonly paths: Paths;
  private readonly keyedChanges = new Map<object, KeyedChanges>();
  private readonly listChanges = new Map<object, ListChanges>();
  private readonly leaves = new Map<object, Leaf>();

  private readonly changes: WritableContents = {
    keyed: (object) =>
      this.keyedChanges.getOrInsertComputed(
        object,
        () => new KeyedChanges(this.keyed(object), asStored),
      ),
    list: (array) =>
      this.listChanges.getOrInsertComputed(
        array,
        () => new ListChanges(this.list(array), asStored),
      ),
    leaf: (object) =>
      this.leaves.getOrInsertComputed(object, () => ({ value: this.leaf(object).value })),
  };

  constructor(private readonly root: object) {
    this.paths = new Paths(root);
  }

  /**
   * Calls `work` with a view of the state, and keeps its changes. If it throws, none of them is kept.
   * @param call the text of the arguments, if `work` runs the application's code
   * @param builtIns those of the batch, if the call is part of one
   * @throws what `work` throws; TypeError if it has written something that cannot be stored
   */
  run<T>(
    work: (state: unknown, transaction: Transaction) => T,
    call?: string,
    builtIns?: BuiltIns,
  ): { readonly result: T; readonly hasChanged: boolean } {
    const { result, edits } = transact(
      this.root,
      (state, transaction) => ({ result: work(state, transaction), edits: transaction.edits() }),
      this,
      call === undefined ? undefined : { call, builtIns: builtIns ?? new BuiltIns().watchAll() },
    );
    for (const [object, edit] of edits) {
      // An object that an earlier action has made belongs to this workspace alone.
      applyEdit(this.paths.has(object) ? this.changes : ownContents, object, edit);
    }
    return { result, hasChanged: edits.length > 0 };
  }

  /** What the kept changes amount to. */
  patch(): Patch {
    const edits: unknown[] = [];
    const add = (object: object, edit: Edit | null) => {
      if (edit === null) return;
      edits.push(this.paths.numberOf(object), edit.length);
      for (const item of edit) edits.push(item);
    };
    this.keyedChanges.forEach((changes, object) => add(object, changes.edit()));
    this.listChanges.forEach((changes, array) => add(array, changes.edit()));
    this.leaves.forEach(({ value }, object) => add(object, [value]));
    const tokens = encode(edits, 'state', this.paths.numberOf);
    return { paths: this.paths.table, edits: tokens };
  }

  keyed(object: object): Keyed {
    const changed = this.keyedChanges.get(object);
    if (changed !== undefined) return changed;
    return this.paths.has(object) ? new TracedKeyed(object, this.paths) : ownContents.keyed(object);
  }

  list(array: object): List {
    const changed = this.listChanges.get(array);
    if (changed !== undefined) return changed;
    return this.paths.has(array)
      ? new TracedList(array as unknown[], this.paths)
      : ownContents.list(array);
  }

  leaf(object: object): Readonly<Leaf> {
    return this.leaves.get(object) ?? ownContents.leaf(object);
  }
}

/** Reads an object, a Map or a Set of the state, and notes the path of each object that it returns. */
class TracedKeyed implements Keyed {
  private readonly content: Keyed;

  constructor(
    private readonly object: object,
    private readonly paths: Paths,
  ) {
    this.content = ownContents.keyed(object);
  }

  get size(): number {
    return this.content.size;
  }

  has(key: unknown): boolean {
    return this.content.has(key);
  }

  get(key: unknown): unknown {
    const value = this.content.get(key);
    this.paths.foundValue(value, this.object, key);
    return value;
  }

  *keys(): Generator {
    let position = 0;
    for (const key of this.content.keys()) {
      this.paths.foundKey(key, this.object, position++);
      yield key;
    }
  }
}

/** The same for an array. */
class TracedList implements List {
  constructor(
    private readonly array: readonly unknown[],
    private readonly paths: Paths,
  ) {}

  get length(): number {
    return this.array.length;
  }

  at(index: number): unknown {
    const item = this.array[index];
    this.paths.foundValue(item, this.array, index);
    return item;
  }
}
