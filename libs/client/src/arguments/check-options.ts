import { QuorateError } from '../error.js';
import { type Habit, habitOf } from './habits.js';
import { type CallName, knownOptions, type OptionType } from './known-options.js';
import { warnOnce } from './warn-once.js';

const takesNoFence = new Set<CallName>(['lock', 'campaign', 'lease']);

const keepTtl = [/^(keep_?ttl|ignore_?lease)$/i, 'keepTtl: true'] as const;

/** Options that only one kind of call has. */
const otherNames: Partial<Record<CallName, readonly (readonly [RegExp, usage: string])[]>> = {
  set: [keepTtl],
  setJson: [keepTtl],
  lock: [[/^(wait|no_?wait|ifAvailable|blocking)$/i, 'waitMs, in milliseconds; 0 does not wait']],
  unlock: [[/^(token|fence|fencingToken)$/, 'ifToken']],
};

/**
 * Makes sure that a call ignores no option without a warning. An unknown one that looks like an expiry or a condition is refused,
 * because the call would do harm without it. Any other gets a warning.
 * @throws QuorateError `invalid-argument`
 */
export function checkOptions(call: CallName, options: unknown): void {
  if (!isOptions(options)) {
    const given = tagOf(options);
    refuse(`The options of ${call} must be an object with ${namesOf(call)}, not ${given}.`);
  }
  const { types } = knownOptions[call];
  for (const name in options) {
    const value = options[name];
    if (value === undefined) continue;
    const type = types.get(name);
    if (type === undefined) reportUnknown(call, name, value);
    else if (value !== null && !hasType(value, type)) {
      refuse(`The option ${name} of ${call} must be of the type ${type}, not ${tagOf(value)}.`);
    }
  }
}

/** The same for an argument with fields. */
export function warnOfUnknownFields(what: string, given: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined || known.includes(name)) continue;
    warnOnce(`${what} has no field ${name}, so it is ignored. Its fields are ${known.join(', ')}.`);
  }
}

/** Such as `Number`, `Array` or `Promise`. It is `Object` for an instance of an application's class. */
export function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value).slice('[object '.length, -1);
}

function isOptions(value: unknown): value is Record<string, unknown> {
  if (typeof value !== 'object' || value === null) return false;
  if (Object.getPrototypeOf(value) === Object.prototype) return true;
  return !/^(AbortSignal|Array|Date|Map|Promise|Set|Uint8Array)$/.test(tagOf(value));
}

function hasType(value: unknown, type: OptionType): boolean {
  if (type !== 'AbortSignal') return type === 'other' || typeof value === type;
  return typeof (value as Partial<AbortSignal>).addEventListener === 'function';
}

function reportUnknown(call: CallName, name: string, value: unknown): void {
  const { kind } = knownOptions[call];
  const meant = otherNames[call]?.find(([pattern]) => pattern.test(name));
  if (meant !== undefined) refuse(`${call} has no option ${name}. Use ${meant[1]}.`);
  const habit = name === 'headers' ? habitInHeaders(value) : habitOf(name);
  // Programs pass one object of options to their reads and their writes.
  // They also pass a grant on for its signal, and its fence means nothing to a further lock.
  const isShared =
    (kind === 'read' && name === habit?.option) || (name === 'fence' && takesNoFence.has(call));
  if (habit !== undefined && !isShared && (kind === 'write' || !habit.isVague)) {
    refuse(`${call} has no option ${name}. ${adviceOn(call, habit)}`);
  }
  warnOnce(`${call} has no option ${name}, and ignores it. Its options are ${namesOf(call)}.`);
}

function habitInHeaders(headers: unknown): Habit | undefined {
  const names = headers instanceof Headers ? [...headers.keys()] : Object.keys(headers ?? {});
  return names.map(habitOf).find((habit) => habit !== undefined);
}

function adviceOn(call: CallName, { option, usage }: Habit): string {
  const { types } = knownOptions[call];
  const isLifetime = option === 'ttlMs' || option === 'lease';
  if (option !== null && types.has(option)) return `Use ${usage}.`;
  if (call === 'changeMembers' && !isLifetime) return 'Use expectedIndex.';
  if (call === 'txn' && isLifetime) return `Give each operation its own ${usage}.`;
  if (option === 'lease' && types.has('ttlMs')) return 'Use ttlMs, in milliseconds from now.';
  if (isLifetime) return `Pass ${usage}, to set or increment.`;
  if (option === 'fence') {
    return 'A fence can be a condition of a transaction: txn({ if: [fence] }).';
  }
  return 'Use the conditions of a transaction: txn({ if, then }).';
}

function namesOf(call: CallName): string {
  return [...knownOptions[call].types.keys()].join(', ');
}

function refuse(message: string): never {
  throw new QuorateError('invalid-argument', `${message} Nothing was changed.`);
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
