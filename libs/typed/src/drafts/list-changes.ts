import type { Edit, List, WritableList } from './content.js';
import type { Views } from './draft.js';

/** Changes on top of an array. It shows the positions from `start` to `end` of its base, so that `shift` moves no items. */
export class ListChanges implements WritableList {
  private readonly written = new Map<number, unknown>();
  private start = 0;
  private end: number;
  /** The items of the base from here on were cut off. */
  private cut: number;

  constructor(
    private readonly base: List,
    private readonly views: Views,
  ) {
    this.end = base.length;
    this.cut = base.length;
  }

  get length(): number {
    return this.end - this.start;
  }

  at(index: number): unknown {
    const at = this.start + index;
    const isInBase = at < this.cut && !this.written.has(at);
    return isInBase ? this.views.viewOf(this.base.at(at)) : this.written.get(at);
  }

  set(index: number, item: unknown): void {
    const at = this.start + index;
    if (!this.written.has(at)) this.views.run?.heap.wrote();
    this.views.run?.wrote(item);
    this.written.set(at, item);
    this.end = Math.max(this.end, at + 1);
  }

  resize(length: number): void {
    const end = this.start + length;
    for (let at = end; at < this.end && this.written.size > 0; at++) this.written.delete(at);
    this.end = end;
    this.cut = Math.min(this.cut, end);
  }

  removeFirst(count: number): void {
    for (let left = count; left > 0; left--) this.written.delete(this.start++);
    this.end = Math.max(this.end, this.start);
  }

  /** See `Draft.edit`. */
  edit(): Edit | null {
    const { base, views, written, start, end, cut } = this;
    if (written.size === 0 && start === 0 && end === base.length && cut === end) return null;
    for (let at = Math.max(start, cut); at < end; at++) {
      if (written.has(at)) continue;
      throw new TypeError(`an array with a gap at ${at - start} cannot be stored. Use a Map`);
    }
    const edit: unknown[] = [start, end - start];
    written.forEach((item, at) => edit.push(at - start, views.toStore(item, at - start)));
    return edit;
  }
}
