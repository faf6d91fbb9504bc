interface Branch<Value> {
  readonly prefix: string;
  /** By the first UTF-16 unit after `prefix`. */
  readonly children: Map<number, Branch<Value>>;
  parent: Branch<Value> | null;
  value?: Value;
  /** The values from the root to this branch. They are listed in advance, so that a search allocates nothing. */
  values: readonly Value[];
}

/** A radix tree. A search follows the key, so it takes no time for the prefixes in other branches. */
export class PrefixTree<Value> {
  readonly #root: Branch<Value> = { prefix: '', children: new Map(), parent: null, values: [] };

  set(prefix: string, value: Value): void {
    let branch = this.#root;
    while (branch.prefix.length < prefix.length) branch = childTowards(branch, prefix);
    branch.value = value;
    listValues(branch);
  }

  /** The values of all prefixes of the key, from the shortest to the longest. */
  covering(key: string): readonly Value[] {
    // The way down looks only at the units where branches differ. The way back finds the deepest branch that really matches.
    let branch = this.#root;
    while (branch.prefix.length < key.length) {
      const child = branch.children.get(key.charCodeAt(branch.prefix.length));
      if (child === undefined) break;
      branch = child;
    }
    while (branch.parent !== null && !key.startsWith(branch.prefix)) branch = branch.parent;
    return branch.values;
  }
}

/** Renews the lists of a branch and of all branches below it. */
function listValues<Value>(branch: Branch<Value>): void {
  const above = branch.parent?.values ?? [];
  branch.values = branch.value === undefined ? above : [...above, branch.value];
  for (const child of branch.children.values()) listValues(child);
}

/** The next branch on the way to a longer prefix. It is made if it is missing. */
function childTowards<Value>(parent: Branch<Value>, prefix: string): Branch<Value> {
  const unit = prefix.charCodeAt(parent.prefix.length);
  const child = parent.children.get(unit);
  if (child !== undefined && prefix.startsWith(child.prefix)) return child;
  const length = child === undefined ? prefix.length : sharedLength(prefix, child.prefix);
  const between: Branch<Value> = {
    prefix: prefix.slice(0, length),
    children: new Map(),
    parent,
    values: parent.values,
  };
  if (child !== undefined) {
    between.children.set(child.prefix.charCodeAt(length), child);
    child.parent = between;
  }
  parent.children.set(unit, between);
  return between;
}

function sharedLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}
