import { type Keyed, type List, ownContents } from '../drafts/content.js';
import type { Paths } from './paths.js';

/** Reads an object, a Map or a Set of the state, and notes the path of each object that it returns. */
export class TracedKeyed implements Keyed {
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
export class TracedList implements List {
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
