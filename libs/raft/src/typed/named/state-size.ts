import { byteLengthOf, kindOf, kinds } from '../../values/kinds.js';
import { isObject } from '../calls.js';
import type { ObjectEdit } from '../changes/patch.js';
import { type Edit, ownContents } from '../drafts/content.js';
import { Parents } from './parents.js';

// What the parts of a state count towards the quota, in bytes. These numbers decide the results of commands, so a change
// needs a new feature.
const objectCost = 96;
/** The cost of an item of an array or a Set, and of each key and each value of an object or a Map. */
const itemCost = 16;
/** Text on the heap takes up to two bytes for each UTF-16 unit. */
const unitCost = 2;

/** The items that an edit takes from its object, and those that it puts in. */
interface Exchange {
  readonly removed: unknown[];
  readonly added: unknown[];
}

type Step = readonly [object: object, item: unknown, isAdded: boolean];

/**
 * The size of a state: the cost of all objects that its root leads to, each counted once. It depends only on the content, so
 * a member that has restored a snapshot gets the same number. A change takes time only for what it adds and removes.
 */
export class StateSize {
  bytes = 0;
  /** Holds the root, so that a new root is an exchange like any other. */
  private readonly top = {};
  private root: object | null = null;
  private readonly parents = new Parents();
  /** What the present change has done, so that it can be undone. */
  private steps: Step[] | null = null;

  /** Counts a change if it fits. Call this before the edits are applied. */
  count(root: object, edits: readonly ObjectEdit[], fits: (added: number) => boolean): boolean {
    const before = this.bytes;
    const exchanges = new Map(edits.map(([object, edit]) => [object, exchangeOf(object, edit)]));
    if (root !== this.root) {
      exchanges.set(this.top, { removed: this.root === null ? [] : [this.root], added: [root] });
    }
    const steps: Step[] = [];
    this.steps = steps;
    this.exchange(exchanges);
    this.steps = null;
    if (fits(this.bytes - before)) {
      this.root = root;
      return true;
    }
    for (const [object, item, isAdded] of steps.toReversed()) {
      if (isAdded) this.unlink(object, item);
      else this.link(object, item);
    }
    return false;
  }

  /** The bytes that a change would add. */
  growthBy(root: object, edits: readonly ObjectEdit[]): number {
    let growth = 0;
    this.count(root, edits, (added) => {
      growth = added;
      return false;
    });
    return growth;
  }

  /** For a `Decoder`, so that a snapshot is measured while it arrives. */
  readonly decoded = (object: object, item: unknown): void => {
    if (!isLeaf(object)) this.link(object, item);
  };

  /** @param content all that was decoded, of which only the root counts */
  restored(content: object, root: object | null): void {
    this.root = root;
    if (root !== null) this.link(this.top, root);
    this.removeUnreachable([content], new Map());
  }

  private exchange(exchanges: ReadonlyMap<object, Exchange>): void {
    const fresh: object[] = [];
    const add = (object: object, items: readonly unknown[]) => {
      for (const item of items) {
        if (isObject(item) && !this.parents.has(item)) fresh.push(item);
        this.link(object, item);
      }
    };
    for (const [object, { added }] of exchanges) add(object, added);
    for (const object of fresh) add(object, itemsOf(object));
    const released: object[] = [];
    for (const [object, { removed }] of exchanges) this.remove(object, removed, released);
    this.removeUnreachable(released, exchanges);
  }

  /** Counting references would miss objects that refer to each other. */
  private removeUnreachable(suspects: object[], exchanges: ReadonlyMap<object, Exchange>): void {
    const reachable = new Set([this.top]);
    const gone = new Set<object>();
    for (const suspect of suspects) {
      if (gone.has(suspect)) continue;
      for (const object of this.parents.cutOff(suspect, reachable)) {
        gone.add(object);
        // The object still has the items from before its edit.
        const { removed, added } = exchanges.get(object) ?? { removed: [], added: [] };
        for (const item of removed) this.link(object, item);
        this.remove(object, added, suspects);
        this.remove(object, itemsOf(object), suspects);
      }
    }
  }

  private remove(object: object, items: readonly unknown[], released: object[]): void {
    for (const item of items) {
      this.unlink(object, item);
      if (isObject(item)) released.push(item);
    }
  }

  private link(object: object, item: unknown): void {
    this.steps?.push([object, item, true]);
    this.bytes += costAsItem(item);
    if (!isObject(item)) return;
    if (!this.parents.has(item)) this.bytes += objectCost + byteLengthOf(item);
    this.parents.add(item, object);
  }

  private unlink(object: object, item: unknown): void {
    this.steps?.push([object, item, false]);
    this.bytes -= costAsItem(item);
    if (!isObject(item)) return;
    this.parents.remove(item, object);
    if (!this.parents.has(item)) this.bytes -= objectCost + byteLengthOf(item);
  }
}

function costAsItem(item: unknown): number {
  if (typeof item === 'string') return itemCost + unitCost * item.length;
  return typeof item === 'bigint' ? itemCost + item.toString(16).length : itemCost;
}

function isLeaf(object: object): boolean {
  const kind = kindOf(object);
  return kind === 'Date' || kind === 'Uint8Array' || kind === 'Buffer';
}

function itemsOf(object: object): unknown[] {
  return isLeaf(object) ? [] : kinds[kindOf(object) ?? 'Object'].itemsOf(object);
}

function exchangeOf(object: object, edit: Edit): Exchange {
  if (Array.isArray(object)) return listExchange(object, edit);
  return isLeaf(object) ? { removed: [], added: [] } : keyedExchange(object, edit);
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
