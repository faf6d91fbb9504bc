import type { Edit, Keyed, WritableKeyed } from './content.js';
import type { Views } from './draft.js';
import { RemainingKeys } from './remaining-keys.js';

/** Changes on top of a collection that does not change meanwhile, with the order of keys that the collection itself would have. */
export class KeyedChanges implements WritableKeyed {
  /** Counted only after its first use, because that costs a lookup for each write. */
  private knownSize: number | null = null;
  private written: Map<unknown, unknown> | undefined;
  private removed: Set<unknown> | undefined;
  private remaining: RemainingKeys | undefined;

  constructor(
    private readonly base: Keyed,
    private readonly views: Views,
  ) {}

  get size(): number {
    const { base, removed, written } = this;
    if (this.knownSize === null) {
      const added = [...(written?.keys() ?? [])].filter((key) => !this.keepsPlace(key));
      this.knownSize = base.size - (removed?.size ?? 0) + added.length;
    }
    return this.knownSize;
  }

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
    if (this.knownSize !== null && !this.has(key)) this.knownSize++;
    if (this.written?.has(key) === false) this.views.run?.heap.wrote();
    this.views.run?.wrote(key);
    this.views.run?.wrote(value);
    (this.written ??= new Map()).set(key, value);
  }

  delete(key: unknown): boolean {
    if (!this.has(key)) return false;
    if (this.knownSize !== null) this.knownSize--;
    this.written?.delete(key);
    if (this.keepsPlace(key)) (this.removed ??= new Set()).add(key);
    return true;
  }

  *keys(): Generator {
    const { base, views, removed } = this;
    // Only after a removal, because the list takes memory for each key that is read.
    this.remaining ??=
      removed && new RemainingKeys(base.keys(), (stored) => removed.has(views.viewOf(stored)));
    for (const stored of this.remaining ?? base.keys()) {
      const key = views.viewOf(stored);
      if (!this.removed?.has(key)) yield key;
    }
    for (const key of this.written?.keys() ?? []) if (!this.keepsPlace(key)) yield key;
  }

  /** See `Draft.edit`. */
  edit(): Edit | null {
    const { views, written, removed } = this;
    if (this.isEmpty) return null;
    const edit: unknown[] = [removed?.size ?? 0];
    removed?.forEach((key) => edit.push(views.baseOf(key)));
    written?.forEach((value, key) => edit.push(views.toStore(key, key), views.toStore(value, key)));
    return edit;
  }

  private keepsPlace(key: unknown): boolean {
    return !this.removed?.has(key) && this.base.has(this.views.baseOf(key));
  }
}
