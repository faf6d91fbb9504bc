/**
 * An engine keeps most objects in a layout that is fast, but can take many times the memory that the quota counts. These
 * functions make it use hash tables for such objects. They change nothing that a program can see.
 */
type Layout = Map<string, Layout>;

const lastIndex = 2 ** 32 - 2;
const spareNames = [Symbol('first'), Symbol('second')];
const limit = { layouts: 2048, nameLength: 64 };

/** The sequences of names that objects of this process may share, as a tree. */
const emptyLayout: Layout = new Map();
let layouts = 0;
/** The layout of the object that is being filled. undefined if it has none. */
let layout: Layout | undefined;

/** Names that are numbers are kept in an array, so `{ 1000: 1 }` takes 12 KB. After a huge number, they are not. */
export function hashNumbers(target: object): void {
  if (lastIndex in target) return;
  Reflect.set(target, lastIndex, null);
  Reflect.deleteProperty(target, lastIndex);
}

/** Each new sequence of names gets a description of its own, which is larger than its object. After a removal, it gets none. */
export function hashNames(target: object): void {
  for (const name of spareNames) Reflect.set(target, name, null);
  for (const name of spareNames) Reflect.deleteProperty(target, name);
}

/** Call this for each name of a new object, in their order. Rows with equal names then stay small. */
export function beforeName(target: object, name: string, isFirst: boolean): void {
  const parent = isFirst ? emptyLayout : layout;
  if (parent === undefined) return;
  layout = parent.get(name);
  if (layout !== undefined) return;
  if (isIndex(name)) {
    layout = parent;
    return;
  }
  if (layouts >= limit.layouts || name.length > limit.nameLength) return hashNames(target);
  layouts++;
  layout = new Map();
  parent.set(name, layout);
}

/** An engine keeps these names apart from the others, so they are no part of a layout. */
function isIndex(name: string): boolean {
  return /^(0|[1-9]\d*)$/.test(name) && Number(name) <= lastIndex;
}
