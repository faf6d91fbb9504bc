import type { Views } from './draft.js';

/** An object, a Map or a Set of the state. */
export interface Keyed {
  has(key: unknown): boolean;
  get(key: unknown): unknown;
  keys(): Iterable<unknown>;
  set(key: unknown, value: unknown): unknown;
  delete(key: unknown): unknown;
}

/** Changes on top of a collection, with the order of keys that the collection itself would have. */
export class KeyedChanges implements Keyed {
  /** By how many keys the collection has grown. */
  growth = 0;
  private written: Map<unknown, unknown> | undefined;
  private removed: Set<unknown> | undefined;

  constructor(
    private readonly base: Keyed,
    private readonly views: Views,
  ) {}

  get isEmpty(): boolean {
    return this.written === undefined && this.removed === undefined;
  }

  has(key: unknown): boolean {
    return this.written?.has(key) === true || this.keepsPlace(key);
  }

  get(key: unknown): unknown {
    const { base, views, written, removed } = this;
    if (written?.has(key)) return written.get(key);
    return removed?.has(key) ? undefined : views.viewOf(base.get(views.baseOf(key)));
  }

  set(key: unknown, value: unknown): void {
    if (!this.has(key)) this.growth++;
    (this.written ??= new Map()).set(key, value);
  }

  delete(key: unknown): boolean {
    if (!this.has(key)) return false;
    this.growth--;
    this.written?.delete(key);
    (this.removed ??= new Set()).add(key);
    return true;
  }

  *keys(): Generator {
    for (const stored of this.base.keys()) {
      const key = this.views.viewOf(stored);
      if (!this.removed?.has(key)) yield key;
    }
    for (const key of this.written?.keys() ?? []) if (!this.keepsPlace(key)) yield key;
  }

  /** See `Draft.prepare`. */
  prepare(): (() => void) | null {
    const { base, views, written, removed } = this;
    if (this.isEmpty) return null;
    const entries: [unknown, unknown][] = [];
    written?.forEach((value, key) =>
      entries.push([views.toStore(key, key), views.toStore(value, key)]),
    );
    const keys = removed === undefined ? [] : Array.from(removed, (key) => views.baseOf(key));
    return () => {
      for (const key of keys) base.delete(key);
      for (const [key, value] of entries) base.set(key, value);
    };
  }

  private keepsPlace(key: unknown): boolean {
    return !this.removed?.has(key) && this.base.has(this.views.baseOf(key));
  }
}
