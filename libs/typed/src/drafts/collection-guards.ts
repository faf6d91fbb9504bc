/**
 * Prototypes for a new array and a new Map, which report each value that is added. They behave
 * like the built-in prototypes in every other way.
 */
export function collectionGuards(added: (value: unknown) => void): Record<'Array' | 'Map', object> {
  const mapGuard = Object.create(Map.prototype) as object;
  for (const name of ['set', 'getOrInsert', 'getOrInsertComputed']) {
    Object.defineProperty(mapGuard, name, {
      value(this: Map<unknown, unknown>, key: unknown, value: unknown): unknown {
        const method = Reflect.get(Map.prototype, name) as () => unknown;
        const result: unknown = Reflect.apply(method, this, [key, value]);
        added(this.get(key));
        return result;
      },
    });
  }
  return {
    Map: mapGuard,
    // An assignment to a missing index, as in `push`, asks the prototype.
    Array: new Proxy(Object.create(Array.prototype) as object, {
      set(target, name, value, receiver) {
        added(value);
        return Reflect.set(target, name, value, receiver);
      },
    }),
  };
}
