import { classOf, isScalar, type KindName, kindOf, kinds } from './kinds.js';

/** A value is, or contains, something that cannot be stored. The message names its place and its type. */
export class UnstorableError extends TypeError {
  /** @param name of `whole` in the message */
  constructor(part: unknown, whole: unknown, name: string) {
    const type =
      typeof part === 'object' && part !== null
        ? `an instance of ${classOf(part) || 'a class'}`
        : `a ${typeof part}`;
    super(
      `${name}${pathTo(part, whole)} is ${type}, which cannot be stored. Use plain objects, arrays, Map, Set, Date, BigInt or bytes`,
    );
  }
}

function pathTo(part: unknown, whole: unknown): string {
  const paths = new Map([[whole, '']]);
  for (const [value, path] of paths) {
    if (value === part) return path;
    const kind = kindOf(value);
    const items = kind === null ? [] : kinds[kind].itemsOf(value as object);
    for (const [position, item] of items.entries()) {
      if (isScalar(item) || paths.has(item)) continue;
      paths.set(item, path + stepOf(kind, position, items[position - 1]));
    }
  }
  return '';
}

function stepOf(kind: KindName | null, position: number, key: unknown): string {
  if (kind === 'Object') return `.${String(key)}`;
  if (kind !== 'Map') return `[${position}]`;
  return position % 2 === 1 ? `.get(${isScalar(key) ? String(key) : ''})` : '.keys()';
}
