import { fieldOf, type Fields, setField } from '@quorate/raft/typed-support';
import type { Edit, Keyed } from './content.js';
import { type Draft, GuardedHandler, shownAs, type Views } from './draft.js';
import { isInherited } from './inherited-part.js';
import { KeyedChanges } from './keyed-changes.js';

const target: Fields = shownAs({}, (view) => ({ ...view }));

/** The view inherits nothing, so that `constructor` and `__proto__` from a user are names like any other. */
export class ObjectDraft extends GuardedHandler implements Draft, ProxyHandler<Fields> {
  readonly view: object;
  private readonly changes: KeyedChanges;

  constructor(
    readonly base: Fields,
    private readonly content: Keyed,
    private readonly views: Views,
  ) {
    super();
    this.changes = new KeyedChanges(content, views);
    this.view = new Proxy(target, this);
  }

  edit(): Edit | null {
    return this.changes.edit();
  }

  get(_target: object, name: string | symbol): unknown {
    const value = this.changes.get(name);
    if (value === undefined && isInherited(name)) this.views.run?.missed(this.view, name);
    return value;
  }

  has(_target: object, name: string | symbol): boolean {
    return this.changes.has(name);
  }

  set(_target: object, name: string | symbol, value: unknown): boolean {
    this.changes.set(name, value);
    return true;
  }

  deleteProperty(_target: object, name: string | symbol): boolean {
    this.changes.delete(name);
    return true;
  }

  ownKeys(): string[] {
    let ordered = this.base;
    if (!this.changes.isEmpty || this.content instanceof KeyedChanges) {
      // An object lists names that are whole numbers first.
      ordered = {};
      for (const name of this.changes.keys()) setField(ordered, String(name), null);
    }
    const names = Object.keys(ordered);
    this.views.run?.listed(this.view, names);
    return names;
  }

  getOwnPropertyDescriptor(_target: object, name: string | symbol): PropertyDescriptor | undefined {
    return this.changes.has(name) ? fieldOf(this.changes.get(name)) : undefined;
  }
}
