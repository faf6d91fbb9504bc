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
  /** In a run with marked texts, the field of each name that was listed. */
  #listedFields: Map<string | symbol, string | undefined> | undefined;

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
    const value = this.changes.get(this.#fieldFor(name));
    if (value === undefined && isInherited(name)) this.views.run?.missed(this.view, name);
    return value;
  }

  has(_target: object, name: string | symbol): boolean {
    return this.changes.has(this.#fieldFor(name));
  }

  set(_target: object, name: string | symbol, value: unknown): boolean {
    this.changes.set(this.#fieldFor(name), value);
    return true;
  }

  deleteProperty(_target: object, name: string | symbol): boolean {
    this.changes.delete(this.#fieldFor(name));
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
    const shown = this.views.run?.listed(this.view, names) ?? names;
    if (shown !== names) this.#listedFields = new Map(shown.map((name, at) => [name, names[at]]));
    return shown;
  }

  getOwnPropertyDescriptor(_target: object, name: string | symbol): PropertyDescriptor | undefined {
    const field = this.#fieldFor(name);
    return this.changes.has(field) ? fieldOf(this.changes.get(field)) : undefined;
  }

  #fieldFor(name: string | symbol): string | symbol {
    return this.#listedFields?.get(name) ?? name;
  }
}
