// What programs of earlier releases may notice. Each other difference is a fault.

/** The places that `typeDifferences` leaves out. */
export const intendedTypes = [
  // These show inner parts, which no entry exports.
  /^Client\((nodes|router|keys|within)\)$/,
  /\.product\.change\(parts\)$/,
  /\.spectator\.\w+\((cluster|process)\)$/,
  // The option has become optional.
  /^SimulationOptions\.weather\.clients\.count$/,
  // Each class from `Replicated` has this method.
  /^workloadOf\(Class\)\(\)\.with$/,
];

export interface ActionCase {
  readonly version: string;
  /** Whether the steps use an object that the action has just stored. */
  readonly isNew: boolean;
  readonly steps: readonly string[];
  readonly word: string;
}

export const intendedActions: Record<string, (action: ActionCase) => boolean> = {
  'a key of a new object finds no inherited value, as it did in 0.2': ({
    version,
    isNew,
    steps,
    word,
  }) => version === '0.2' && isNew && word in {} && steps.some((step) => step.endsWith('Key')),
  'a new object has the class Object, which it lacked in 0.3': ({ version, isNew, steps }) =>
    version === '0.3' && isNew && steps.some((step) => /instanceOf|readClass/.test(step)),
  'a new object has no constructor if that is also an argument': ({ isNew, steps, word }) =>
    isNew && word === 'constructor' && steps.includes('readClass'),
  'a new object that may get the key __proto__ has another prototype': ({ isNew, steps }) =>
    isNew &&
    (steps.includes('readPrototype') ||
      (steps.includes('instanceOf') && steps.includes('walkPrototypes'))),
};
