import { fieldOf } from '@quorate/raft/typed-support';
import type { Edit, List } from './content.js';
import { type Draft, GuardedHandler, shownAs, type Views } from './draft.js';
import { ListChanges } from './list-changes.js';

const target = shownAs<unknown[]>([], (view) => [...view]);

export class ArrayDraft extends GuardedHandler implements Draft, ProxyHandler<unknown[]> {
  readonly view: object;
  private readonly changes: ListChanges;

  constructor(
    readonly base: unknown[],
    content: List,
    views: Views,
  ) {
    super();
    this.changes = new ListChanges(content, views);
    this.view = new Proxy(target, this);
  }

  edit(): Edit | null {
    return this.changes.edit();
  }

  get(_target: object, name: string | symbol): unknown {
    if (name === 'length') return this.changes.length;
    if (name === 'shift') return () => this.shift();
    const index = indexOf(name);
    if (index !== null) return this.changes.at(index);
    return Reflect.get(this.base, name);
  }

  has(_target: object, name: string | symbol): boolean {
    const index = indexOf(name);
    return index === null ? name in this.base : index < this.changes.length;
  }

  set(_target: object, name: string | symbol, value: unknown): boolean {
    const index = indexOf(name === 'length' ? String(value) : name);
    if (index === null) throw new TypeError(`an array cannot store this ${String(name)}`);
    if (name === 'length') this.changes.resize(index);
    else this.changes.set(index, value);
    return true;
  }

  deleteProperty(_target: object, name: string | symbol): boolean {
    const index = indexOf(name);
    if (index !== null && index < this.changes.length) this.changes.set(index, undefined);
    return true;
  }

  ownKeys(): string[] {
    return [...Array.from({ length: this.changes.length }, (_, at) => String(at)), 'length'];
  }

  getOwnPropertyDescriptor(_target: object, name: string | symbol): PropertyDescriptor | undefined {
    const { changes } = this;
    if (name === 'length') return { value: changes.length, writable: true };
    const index = indexOf(name);
    return index !== null && index < changes.length ? fieldOf(changes.at(index)) : undefined;
  }

  private shift(): unknown {
    if (this.changes.length === 0) return undefined;
    const first = this.changes.at(0);
    this.changes.removeFirst(1);
    return first;
  }
}

/** null if the name is not an index. */
function indexOf(name: string | symbol): number | null {
  if (typeof name === 'symbol') return null;
  const index = Number(name) >>> 0;
  return String(index) === name ? index : null;
}
