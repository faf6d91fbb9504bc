import { fieldOf } from '../../values/kinds.js';
import { type Draft, GuardedHandler, type Views } from './draft.js';

/** The view shows the positions from `start` to `end` of the base, so that `shift` moves no items. */
export class ArrayDraft extends GuardedHandler implements Draft, ProxyHandler<unknown[]> {
  readonly view: object;
  private readonly written = new Map<number, unknown>();
  private start = 0;
  private end: number;
  /** The items of the base from here on were cut off. */
  private cut: number;

  constructor(
    readonly base: unknown[],
    private readonly views: Views,
  ) {
    super();
    this.end = base.length;
    this.cut = base.length;
    this.view = new Proxy(base, this);
  }

  prepare(): (() => void) | null {
    const { base, views, written, start, end, cut } = this;
    if (written.size === 0 && start === 0 && end === base.length && cut === end) return null;
    for (let at = Math.max(start, cut); at < end; at++) {
      if (written.has(at)) continue;
      throw new TypeError(`an array with a gap at ${at - start} cannot be stored. Use a Map`);
    }
    const items = Array.from(
      written,
      ([at, item]) => [at, views.toStore(item, at - start)] as const,
    );
    return () => {
      for (const [at, item] of items) base[at] = item;
      base.length = end;
      if (start > 0) base.splice(0, start);
    };
  }

  get(base: unknown[], name: string | symbol): unknown {
    if (name === 'length') return this.end - this.start;
    if (name === 'shift') return () => this.shift();
    const at = this.positionOf(name);
    return at === null ? Reflect.get(base, name) : this.itemAt(at);
  }

  has(base: unknown[], name: string | symbol): boolean {
    const at = this.positionOf(name);
    return at === null ? name in base : at < this.end;
  }

  set(_base: object, name: string | symbol, value: unknown): boolean {
    const at = this.positionOf(name === 'length' ? String(value) : name);
    if (at === null) throw new TypeError(`an array cannot store this ${String(name)}`);
    if (name === 'length') this.endAt(at);
    else {
      this.written.set(at, value);
      this.end = Math.max(this.end, at + 1);
    }
    return true;
  }

  deleteProperty(_base: object, name: string | symbol): boolean {
    const at = this.positionOf(name);
    if (at !== null && at < this.end) this.written.set(at, undefined);
    return true;
  }

  ownKeys(): string[] {
    return [...Array.from({ length: this.end - this.start }, (_, at) => String(at)), 'length'];
  }

  getOwnPropertyDescriptor(_base: object, name: string | symbol): PropertyDescriptor | undefined {
    if (name === 'length') return { value: this.end - this.start, writable: true };
    const at = this.positionOf(name);
    return at !== null && at < this.end ? fieldOf(this.itemAt(at)) : undefined;
  }

  private shift(): unknown {
    if (this.start === this.end) return undefined;
    const first = this.itemAt(this.start);
    this.written.delete(this.start++);
    return first;
  }

  private endAt(end: number): void {
    for (let at = end; at < this.end && this.written.size > 0; at++) this.written.delete(at);
    this.end = end;
    this.cut = Math.min(this.cut, end);
  }

  private itemAt(at: number): unknown {
    const isInBase = at < this.cut && !this.written.has(at);
    return isInBase ? this.views.viewOf(this.base[at]) : this.written.get(at);
  }

  /** null if the name is not an index. */
  private positionOf(name: string | symbol): number | null {
    if (typeof name === 'symbol') return null;
    const index = Number(name) >>> 0;
    return String(index) === name ? this.start + index : null;
  }
}
