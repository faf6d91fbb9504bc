const names = Object.getOwnPropertyNames(Object.prototype);
const anyName = new RegExp(names.join('|'), 'i');
/** Beside a space, the word is part of a sentence. */
const constructorKey = /(?<! )constructor(?! )/i;

type Answer = 'nothing' | 'stand-in' | 'Object';

/**
 * What the new objects of one call inherit. `counts[word]` must find nothing for the word `toString`, but `counts.toString()`
 * must work, and a read does not show which of the two is meant. So each run assumes an answer that can do no harm, and the
 * action starts again if its use of the name shows that the answer was wrong. No run inherits `__proto__`.
 */
export class Inheritance {
  /** For each name that was read. */
  private readonly answers = new Map<string, Answer>();
  private readonly called = new Set<string>();
  /** The names that were assigned or asked for with `in`, or whose stand-in was used as data. */
  private readonly keys = new Set<string>();
  private guardsAll: boolean | undefined;
  private chain: 'continues' | 'at-link' | 'was-inspected' | 'ends' = 'continues';

  /** @param call the text of the action's arguments */
  constructor(private readonly call: string) {}

  /** Other objects keep their prototype, because `isDeepStrictEqual` compares it, and changing it takes time. */
  needsGuard(isEmpty: boolean): boolean {
    return isEmpty || (this.guardsAll ??= anyName.test(this.call));
  }

  /** The value of a name that a guarded object lacks. */
  get(name: string | symbol): unknown {
    if (!isInherited(name)) return undefined;
    const isMethod = name !== '__proto__' && name !== 'constructor';
    const answer = this.answers.get(name) ?? (isMethod ? 'stand-in' : 'nothing');
    this.answers.set(name, answer);
    if (answer === 'nothing') return undefined;
    return answer === 'Object'
      ? Object
      : this.standInFor(name, Reflect.get(Object.prototype, name));
  }

  usedAsKey(name: string | symbol): void {
    if (isInherited(name)) this.keys.add(name);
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

  /** Call this after a run. Returns whether the action must start again. An answer that has changed to `nothing` is final. */
  revise(): boolean {
    if (this.chain === 'at-link' || this.chain === 'was-inspected') {
      this.chain = 'ends';
      return true;
    }
    let hasChanged = false;
    for (const [name, last] of this.answers) {
      const answer = this.nextAnswer(name);
      hasChanged ||= answer !== last;
      this.answers.set(name, answer);
      if (answer === 'nothing') this.keys.add(name);
    }
    if (hasChanged || this.guardsAll !== true) return hasChanged;
    const { keys, call } = this;
    this.guardsAll = keys.size > 0 || /__proto__/i.test(call) || constructorKey.test(call);
    return !this.guardsAll;
  }

  /** A comparison with `Object` leaves no trace. So the action gets that class only if both other answers have shown no key. */
  private nextAnswer(name: string): Answer {
    if (name !== 'constructor') return this.called.has(name) ? 'stand-in' : 'nothing';
    if (this.keys.has(name) || constructorKey.test(this.call)) return 'nothing';
    return this.answers.get(name) === 'nothing' ? 'stand-in' : 'Object';
  }

  /** It can only be called, so an action that takes it for data reaches no built-in object. */
  private standInFor(name: string, method: unknown): unknown {
    const refuse = () => {
      this.keys.add(name);
      throw new TypeError(`${name} cannot be both a key and a method of new objects. Use a Map`);
    };
    return new Proxy(() => undefined, {
      apply: (_target, self, args: unknown[]) => {
        this.called.add(name);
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

function isInherited(name: string | symbol): name is string {
  return typeof name === 'string' && name in Object.prototype;
}
