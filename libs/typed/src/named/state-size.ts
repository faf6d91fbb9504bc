import { kindOf, kinds } from '@quorate/raft/typed-support';
import { isObject } from '../calls.js';
import type { Edits } from '../changes/patch.js';
import { type Edit, ownContents } from '../drafts/content.js';
import { type Costs, costs } from './costs.js';
import { Parents } from './parents.js';

/** The items that an edit takes from its object, and those that it puts in. */
interface Exchange {
  readonly removed: unknown[];
  readonly added: unknown[];
}

type ExchangeOf = (object: object, edit: Edit) => Exchange;

/** What a change does to the size of its state. */
export interface Growth {
  /** Negative if the state shrinks. */
  readonly net: number;
  /** All that the change adds. A member holds this beside what the change removes. */
  readonly added: number;
}

/**
 * The size of a state: the cost of all objects that its root leads to, each counted once. It depends only on the content, so
 * a member that has restored a snapshot gets the same number. A change takes time only for what it adds and removes, and
 * keeps no record for each item, because that would take several times the memory of the items.
 */
export class StateSize {
  /** By both costs, so that the cluster can switch between them at any entry. */
  readonly bytes: Record<Costs, number> = { first: 0, heap: 0 };
  /** Holds the root, so that a new root is an edit like any other. */
  private readonly top: object[] = [];
  private readonly parents = new Parents();

  /** Counts a change if it fits. Call this before the edits are applied. */
  count(root: object, given: Edits, by: Costs, fits: (growth: Growth) => boolean): boolean {
    const { bytes, parents, top } = this;
    const edits = root === top[0] ? given : new Map(given).set(top, [0, 1, 0, root]);
    const before = bytes[by];
    this.addItems(edits, exchangeOf);
    const added = bytes[by] - before;
    this.removeItems(edits, exchangeOf);
    if (fits({ net: bytes[by] - before, added })) {
      top[0] = root;
      return true;
    }
    // An object that the change has cut off returns as a whole, with the items that it still has.
    const kept = new Map<object, Edit>();
    for (const [object, edit] of edits) {
      if (object === top || parents.has(object)) kept.set(object, edit);
    }
    this.addItems(kept, inverseOf);
    this.removeItems(kept, inverseOf);
    return false;
  }

  /** For a `Decoder`, so that a snapshot is measured while it arrives. */
  readonly decoded = (object: object, item: unknown): void => {
    if (!isLeaf(object)) this.link(object, item);
  };

  /** @param content all that was decoded, of which only the root counts */
  restored(content: object, root: object | null): void {
    if (root !== null) this.link(this.top, (this.top[0] = root));
    this.removeUnreachable([content], () => noExchange);
  }

  private addItems(edits: Edits, itemsOfEdit: ExchangeOf): void {
    const fresh: object[] = [];
    const add = (object: object, items: readonly unknown[]) => {
      for (const item of items) {
        if (isObject(item) && !this.parents.has(item)) fresh.push(item);
        this.link(object, item);
      }
    };
    for (const [object, edit] of edits) add(object, itemsOfEdit(object, edit).added);
    for (const object of fresh) add(object, itemsOf(object));
  }

  private removeItems(edits: Edits, itemsOfEdit: ExchangeOf): void {
    const released: object[] = [];
    for (const [object, edit] of edits) {
      this.remove(object, itemsOfEdit(object, edit).removed, released);
    }
    this.removeUnreachable(released, (object) => {
      const edit = edits.get(object);
      return edit === undefined ? noExchange : itemsOfEdit(object, edit);
    });
  }

  /** Counting references would miss objects that refer to each other. */
  private removeUnreachable(suspects: object[], counted: (object: object) => Exchange): void {
    const reachable = new Set<object>([this.top]);
    const gone = new Set<object>();
    for (const suspect of suspects) {
      if (gone.has(suspect)) continue;
      for (const object of this.parents.cutOff(suspect, reachable)) {
        gone.add(object);
        // The object still has the items from before its edit.
        const { removed, added } = counted(object);
        for (const item of removed) this.link(object, item);
        this.remove(object, added, suspects);
        this.remove(object, itemsOf(object), suspects);
      }
    }
  }

  private remove(object: object, items: readonly unknown[], released: object[]): void {
    for (const item of items) {
      if (isObject(item)) {
        this.parents.remove(item, object);
        released.push(item);
      }
      this.charge(object, item, -1);
    }
  }

  private link(object: object, item: unknown): void {
    this.charge(object, item, 1);
    if (isObject(item)) this.parents.add(item, object);
  }

  /** Call this while `parents` lacks this reference. */
  private charge(object: object, item: unknown, sign: 1 | -1): void {
    const isKnown = isObject(item) && this.parents.has(item);
    this.bytes.first += sign * costs.first(object, item, isKnown);
    this.bytes.heap += sign * costs.heap(object, item, isKnown);
  }
}

const noExchange: Exchange = { removed: [], added: [] };

function isLeaf(object: object): boolean {
  const kind = kindOf(object);
  return kind === 'Date' || kind === 'Uint8Array' || kind === 'Buffer';
}

function itemsOf(object: object): unknown[] {
  return isLeaf(object) ? [] : kinds[kindOf(object) ?? 'Object'].itemsOf(object);
}

function exchangeOf(object: object, edit: Edit): Exchange {
  if (Array.isArray(object)) return listExchange(object, edit);
  return isLeaf(object) ? noExchange : keyedExchange(object, edit);
}

function inverseOf(object: object, edit: Edit): Exchange {
  const { removed, added } = exchangeOf(object, edit);
  return { removed: added, added: removed };
}

function listExchange(items: readonly unknown[], edit: Edit): Exchange {
  const [start, length] = edit as [number, number];
  const removed = [...items.slice(0, start), ...items.slice(start + length)];
  const added = [];
  for (let at = 2; at < edit.length; at += 2) {
    const position = start + (edit[at] as number);
    if (position < items.length) removed.push(items[position]);
    added.push(edit[at + 1]);
  }
  return { removed, added };
}

function keyedExchange(object: object, edit: Edit): Exchange {
  const content = ownContents.keyed(object);
  const hasValues = kindOf(object) !== 'Set';
  const firstPair = 1 + (edit[0] as number);
  const ended = new Set(edit.slice(1, firstPair));
  const added = [];
  for (let at = firstPair; at < edit.length; at += 2) {
    if (content.has(edit[at])) ended.add(edit[at]);
    added.push(edit[at]);
    if (hasValues) added.push(edit[at + 1]);
  }
  const removed = [];
  for (const key of ended) {
    removed.push(key);
    if (hasValues) removed.push(content.get(key));
  }
  return { removed, added };
}
