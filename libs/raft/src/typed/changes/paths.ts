/**
 * Names objects of the state by their paths, which are the same on every replica. A table of paths is a flat list with two
 * tokens for each object: the number of its parent, and the step from there. The root has the number 0, and the objects in
 * the table count from 1. A step is a name, an index or a key of a Map. `["key", n]` leads to the key at position n.
 */
import { isScalar } from '../../values/kinds.js';
import { decode, encode, isLiteral, type Token } from '../../values/tokens.js';
import { ownContents } from '../drafts/content.js';

/** Where an object was first found. */
type Place =
  | { readonly parent: object; readonly key: unknown }
  | { readonly parent: object; readonly keyPosition: number };

/** Remembers where objects were found, and writes the table for those that a change refers to. */
export class Paths {
  readonly table: Token[] = [];
  private readonly places = new Map<object, Place>();
  private readonly numbers: Map<object, number>;

  constructor(private readonly root: object) {
    this.numbers = new Map([[root, 0]]);
  }

  /** Whether the object is part of the state. Otherwise an action has made it. */
  has(object: object): boolean {
    return object === this.root || this.places.has(object);
  }

  foundValue(value: unknown, parent: object, key: unknown): void {
    if (this.isUnknown(value)) this.places.set(value, { parent, key });
  }

  foundKey(key: unknown, parent: object, keyPosition: number): void {
    if (this.isUnknown(key)) this.places.set(key, { parent, keyPosition });
  }

  /** Adds an object of the state to the table, after the objects on its path. Without recursion, because paths can be long. */
  readonly numberOf = (object: object): number | undefined => {
    if (!this.has(object)) return undefined;
    const open = [object];
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      const place = this.places.get(next);
      if (place === undefined || this.numbers.has(next)) continue;
      const first = this.missingBefore(place);
      if (first === null) this.add(next, place);
      else open.push(next, first);
    }
    return this.numbers.get(object);
  };

  private isUnknown(value: unknown): value is object {
    return typeof value === 'object' && value !== null && !this.has(value);
  }

  private missingBefore(place: Place): object | null {
    if (!this.numbers.has(place.parent)) return place.parent;
    if (!('key' in place) || isScalar(place.key)) return null;
    return this.numbers.has(place.key as object) ? null : (place.key as object);
  }

  private add(object: object, place: Place): void {
    this.table.push(this.numbers.get(place.parent) ?? 0, ...this.stepTo(place));
    this.numbers.set(object, this.numbers.size);
  }

  /** One token, because an object as a key is in the table already. */
  private stepTo(place: Place): Token[] {
    if (!('key' in place)) return [['key', place.keyPosition]];
    const { key } = place;
    return isLiteral(key) ? [key] : encode(key, 'key', this.numberOf);
  }
}

/** The objects of a table, by their numbers. @throws Error if a path leads to no object */
export function objectsAt(root: object, table: readonly Token[]): object[] {
  const objects = [root];
  const keyLists = new Map<object, unknown[]>();
  const follow = (parent: object, step: Token): unknown => {
    if (Array.isArray(parent)) return parent[step as number];
    const content = ownContents.keyed(parent);
    if (isLiteral(step)) return content.get(step);
    if (step[0] !== 'key') return content.get(decode([step], objects));
    if (!keyLists.has(parent)) keyLists.set(parent, [...content.keys()]);
    return keyLists.get(parent)?.[step[1] as number];
  };
  for (let at = 0; at < table.length; at += 2) {
    const parent = mustExist(objects[table[at] as number]);
    objects.push(mustExist(follow(parent, table[at + 1] as Token)));
  }
  return objects;
}

export function mustExist(object: unknown): object {
  if (typeof object === 'object' && object !== null) return object;
  throw new Error('a change names an object that this state lacks');
}
