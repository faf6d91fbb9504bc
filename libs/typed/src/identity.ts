/** Tracers wrap an application's objects in proxies, so one object can arrive under several references. */
const identity = Symbol('identity');

/** Gives this object, its proxies and its target the same `identityOf`, and returns that. */
export function assignIdentity(object: object): object {
  if (Object.hasOwn(object, identity)) return identityOf(object);
  try {
    Object.defineProperty(object, identity, { value: () => object, configurable: true });
  } catch {
    // A frozen object is identified by the `this` that its methods get.
    const prototype = Object.getPrototypeOf(object) as object;
    Reflect.defineProperty(prototype, identity, { value: receiver, configurable: true });
  }
  return identityOf(object);
}

/** Prefers the descriptor, because a proxy may wrap the properties that it returns. */
export function identityOf(object: object): object {
  const holder = Object(object) as { [identity]?: () => object };
  const own = Object.getOwnPropertyDescriptor(holder, identity) as { value(): object } | undefined;
  return own?.value() ?? holder[identity]?.() ?? object;
}

function receiver(this: object): object {
  return this;
}
