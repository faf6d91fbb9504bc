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
  readonly place: string;
  readonly steps: readonly string[];
  readonly word: string;
}

/** Actions have not changed since 0.5. */
export function mayDiffer(action: ActionCase): boolean {
  return (
    /^0\.[2-4]$/.test(action.version) &&
    Object.values(intendedActions).some((applies) => applies(action))
  );
}

const intendedActions: Record<string, (action: ActionCase) => boolean> = {
  'a key of a new object finds no inherited value, as it did in 0.2': ({
    version,
    isNew,
    steps,
    word,
  }) => version === '0.2' && isNew && word in {} && steps.some((step) => step.endsWith('Key')),
  'a new empty object is an instance of Object, which it was not in 0.3': (action) =>
    action.version === '0.3' && action.isNew && action.steps.includes('instanceOf'),
  'a new empty object has no constructor, as in 0.3': ({ version, isNew, place, steps }) =>
    version !== '0.3' && isNew && place !== 'newFilled' && steps.includes('readClass'),
  'a new empty object has another prototype than in 0.2': ({ version, isNew, place, steps }) =>
    version === '0.2' && isNew && place !== 'newFilled' && steps.includes('readPrototype'),
  'an action that walks the prototypes of a new empty object finds no Object': (action) =>
    action.isNew &&
    action.place !== 'newFilled' &&
    action.steps.includes('instanceOf') &&
    action.steps.includes('walkPrototypes'),
  'a word in the arguments does not change the class of a new object with fields': (action) =>
    action.place === 'newFilled' &&
    /constructor|valueOf|__proto__/.test(action.word) &&
    action.steps.some((step) => /readClass|Prototype/.test(step)),
};
