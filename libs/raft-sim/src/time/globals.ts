import type { Random } from './random.js';

/** The clocks and the random numbers that code of an application sees. */
export interface Globals {
  /** For `Date.now()` and `new Date()`. */
  readonly date: () => number;
  /** For `performance.now()`. */
  readonly elapsed: () => number;
  readonly random: Random;
}

/** The date at which a run begins. */
export const startDate = Date.UTC(2030, 0);

/**
 * Replaces the global clocks and random numbers while `act` runs. It must be synchronous, so no other code of this
 * process sees them.
 */
export function withGlobals<T>({ date, elapsed, random }: Globals, act: () => T): T {
  const restores: (() => void)[] = [];
  const replace = <Target extends object>(target: Target, name: keyof Target, value: unknown) => {
    const before = target[name];
    const isOwn = Object.hasOwn(target, name);
    if (!Reflect.set(target, name, value)) return;
    restores.push(() =>
      isOwn ? Reflect.set(target, name, before) : Reflect.deleteProperty(target, name),
    );
  };
  try {
    replace(Date, 'now', date);
    replace(globalThis, 'Date', dateClass(date));
    replace(performance, 'now', elapsed);
    replace(Math, 'random', () => random.next());
    replace(crypto, 'randomUUID', () => uuid(random));
    replace(crypto, 'getRandomValues', (array: ArrayBufferView) => filled(array, random));
    return act();
  } finally {
    for (const restore of restores.reverse()) restore();
  }
}

/** Its instances are ordinary dates. */
function dateClass(now: () => number): DateConstructor {
  return new Proxy(Date, {
    apply: (Real) => new Real(now()).toString(),
    construct: (Real, args, Target) =>
      Reflect.construct(Real, args.length === 0 ? [now()] : args, Target) as Date,
  });
}

function uuid(random: Random): string {
  return 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (kind) =>
    random.integer(kind === 'x' ? [0, 15] : [8, 11]).toString(16),
  );
}

function filled(array: ArrayBufferView, random: Random): ArrayBufferView {
  const bytes = new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
  for (const at of bytes.keys()) bytes[at] = random.integer([0, 255]);
  return array;
}
