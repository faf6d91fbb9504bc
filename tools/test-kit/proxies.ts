type Wrap = <T extends object>(target: T) => T;

const plain: Wrap = (target) => new Proxy(target, {});

/** Methods get the target as `this`, which `#fields` need. They keep their properties and their metadata. */
const binding: Wrap = (target) =>
  new Proxy(target, {
    get(_, key) {
      const value: unknown = Reflect.get(target, key);
      const isMethod = typeof value === 'function' && key !== 'constructor';
      if (!isMethod || isConstant(target, key)) return value;
      return Object.setPrototypeOf(value.bind(target), value) as unknown;
    },
  });

const nesting: Wrap = (target) =>
  new Proxy(target, {
    get(_, key, receiver) {
      const value: unknown = Reflect.get(target, key);
      if (key === 'constructor' || isConstant(target, key)) return value;
      if (typeof value !== 'function') return nested(value);
      const method = (...args: unknown[]) => nested(value.apply(receiver, args));
      return Object.setPrototypeOf(method, value) as unknown;
    },
  });

function nested(value: unknown): unknown {
  const isObject = typeof value === 'object' && value !== null;
  return isObject && !(value instanceof Promise) ? nesting(value) : value;
}

/** A proxy must return the real value of such a property. */
function isConstant(target: object, key: string | symbol): boolean {
  return Object.isFrozen(target) && Object.hasOwn(target, key);
}

/** The ways in which tracers wrap an application's objects. */
export const proxies: [name: string, wrap: Wrap][] = [
  ['a plain proxy', plain],
  ['a proxy that binds methods', binding],
  ['a proxy that wraps what it returns', nesting],
];
