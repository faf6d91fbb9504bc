import { isScalar } from '@quorate/raft/typed-support';
import { decode, encode, isLiteral, type Token } from '../values/value-codec.js';
import { type Edit, ownContents } from '../drafts/content.js';

/** Changes to a state as JSON. A patch fits only the state that it was made from. */
export interface Patch {
  /** The objects of that state that the edits change or refer to: see `Paths`. */
  readonly paths: readonly Token[];
  /** The tokens of one flat list. For each changed object it has the object's number, the length of its edit, and the edit. */
  readonly edits: readonly Token[];
}

export type Edits = ReadonlyMap<object, Edit>;

export const noEdits: Edits = new Map();

/** Changes nothing. All paths are followed here, because an edit can move the objects of other edits. */
export function editsOf(root: object, patch: Patch): Edits {
  const objects = objectsAt(root, patch.paths);
  const items = decode(patch.edits, objects) as unknown[];
  const edits = new Map<object, Edit>();
  for (let at = 0; at < items.length;) {
    const end = at + 2 + (items[at + 1] as number);
    edits.set(mustExist(objects[items[at] as number]), items.slice(at + 2, end));
    at = end;
  }
  return edits;
}

/** Where an object was first found. */
type Place =
  | { readonly parent: object; readonly key: unknown }
  | { readonly parent: object; readonly keyPosition: number };

/**
 * Names objects of the state by their paths, which are the same on every replica. A table of paths is a flat list with two
 * tokens for each object: the number of its parent, and the step from there. The root has the number 0, and the objects in
 * the table count from 1. A step is a name, an index or a key of a Map. `["key", n]` leads to the key at position n.
 *
 * This class remembers where objects were found, and writes the table for the objects that a change refers to.
 */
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
function objectsAt(root: object, table: readonly Token[]): object[] {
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

function mustExist(object: unknown): object {
  if (typeof object === 'object' && object !== null) return object;
  throw new Error('a change names an object that this state lacks');
}
