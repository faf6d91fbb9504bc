/**
 * What the new dictionaries of a call have of `Object.prototype`: the methods that the action calls, and a place for `instanceof`.
 * `counts[word]` must find nothing for the word `toString`, but `counts.toString()` must work, and a read does not show which of
 * the two follows. So a read first gets a stand-in, and the action starts again without the stand-ins that it has not called.
 */
export class InheritedPart {
  private readonly uncalled = new Set<string>();
  private readonly called = new Set<string>();
  private readonly hidden = new Set(['__proto__', 'constructor']);
  private chain: 'continues' | 'at-link' | 'was-inspected' | 'ends' = 'continues';

  /** The value of a name that a dictionary lacks. */
  get(name: string | symbol): unknown {
    if (!isInherited(name) || this.hidden.has(name)) return undefined;
    if (!this.called.has(name)) this.uncalled.add(name);
    return this.standInFor(name, Reflect.get(Object.prototype, name));
  }

  /**
   * Whether the chain of prototypes continues above the guard. `instanceof Object` needs that, and reads each prototype once, to the
   * end. A check for a plain object needs the chain to end at the guard, and stops at the link or asks for it twice.
   */
  continuesChain(): boolean {
    if (this.chain === 'ends') return false;
    this.chain = this.chain === 'continues' ? 'at-link' : 'was-inspected';
    return true;
  }

  passedLink(): void {
    if (this.chain === 'at-link') this.chain = 'continues';
  }

  /** Call this after a run. Returns whether the action must start again. */
  revise(): boolean {
    const keys = [...this.uncalled];
    this.uncalled.clear();
    if (this.chain === 'at-link' || this.chain === 'was-inspected') {
      this.chain = 'ends';
      return true;
    }
    for (const name of keys) this.hidden.add(name);
    return keys.length > 0;
  }

  /** It can only be called, so an action that takes it for data reaches no built-in object. */
  private standInFor(name: string, method: unknown): unknown {
    const refuse = () => {
      throw new TypeError(`${name} cannot be both a key and a method of new objects. Use a Map`);
    };
    return new Proxy(() => undefined, {
      apply: (_target, self, args: unknown[]) => {
        this.called.add(name);
        this.uncalled.delete(name);
        return Reflect.apply(method as () => unknown, self, args) as unknown;
      },
      get: (target, field) => {
        if (field === 'call' || field === 'apply') {
          return this.standInFor(name, Reflect.get(target, field));
        }
        return field === 'name' ? undefined : refuse();
      },
      set: refuse,
    });
  }
}

export function isInherited(name: string | symbol): name is string {
  return typeof name === 'string' && name in Object.prototype;
}
