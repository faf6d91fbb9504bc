interface Branch<Value> {
  readonly prefix: string;
  /** By the first UTF-16 unit after `prefix`. */
  readonly children: Map<number, Branch<Value>>;
  value?: Value;
}

/** A radix tree. A search follows the key, so it takes no time for the prefixes in other branches. */
export class PrefixTree<Value> {
  readonly #root: Branch<Value> = { prefix: '', children: new Map() };

  set(prefix: string, value: Value): void {
    let branch = this.#root;
    while (branch.prefix.length < prefix.length) branch = childTowards(branch, prefix);
    branch.value = value;
  }

  /** The values of all prefixes of the key, from the shortest to the longest. */
  covering(key: string): Value[] {
    const values: Value[] = [];
    let branch: Branch<Value> | undefined = this.#root;
    while (branch !== undefined && key.startsWith(branch.prefix)) {
      if (branch.value !== undefined) values.push(branch.value);
      const { prefix, children }: Branch<Value> = branch;
      branch = prefix.length < key.length ? children.get(key.charCodeAt(prefix.length)) : undefined;
    }
    return values;
  }
}

/** The next branch on the way to a longer prefix. It is made if it is missing. */
function childTowards<Value>(parent: Branch<Value>, prefix: string): Branch<Value> {
  const unit = prefix.charCodeAt(parent.prefix.length);
  const child = parent.children.get(unit);
  if (child !== undefined && prefix.startsWith(child.prefix)) return child;
  const length = child === undefined ? prefix.length : sharedLength(prefix, child.prefix);
  const between: Branch<Value> = { prefix: prefix.slice(0, length), children: new Map() };
  if (child !== undefined) between.children.set(child.prefix.charCodeAt(length), child);
  parent.children.set(unit, between);
  return between;
}

function sharedLength(a: string, b: string): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}
