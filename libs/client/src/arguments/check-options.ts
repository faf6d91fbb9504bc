import { must, QuorateError } from '../error.js';
import { type Habit, habitOf } from './habits.js';
import { type CallName, type Kind, knownOptions, type OptionType } from './known-options.js';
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
 * Makes sure that a call ignores no option without a warning. A change is refused if it would lose what looks like an
 * expiry or a condition.
 * @param use `isCallback`: the method has got more arguments than it takes, as from `keys.map(db.remove, db)`
 * @throws QuorateError `invalid-argument`
 */
export function checkOptions(
  call: CallName,
  options: unknown,
  use?: { readonly isCallback?: boolean; readonly isRead?: boolean },
): void {
  const { types } = knownOptions[call];
  const kind = use?.isRead ? 'read' : knownOptions[call].kind;
  if (!isOptions(options)) {
    const message = `The options of ${call} must be an object with ${namesOf(call)}, not ${tagOf(options)}.`;
    // In `set(key, value, 60)` and `remove(key, 7)`, the number is meant as an expiry or a condition.
    const isHarmless = kind === 'read' || use?.isCallback === true;
    if (!isHarmless || options === null || options === undefined) refuse(message);
    return warnOnce(`${message} The argument is ignored.`);
  }
  for (const name in options) {
    const value = options[name];
    if (value === undefined) continue;
    const type = types.get(name);
    if (type === undefined) reportUnknown(call, kind, name, value);
    else if (value !== null && !hasType(value, type)) reportType(call, name, value, type);
  }
}

/** The same for an argument with fields. */
export function warnOfUnknownFields(what: string, given: object, known: readonly string[]): void {
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined || known.includes(name)) continue;
    warnOnce(`${what} has no field ${name}, so it is ignored. Its fields are ${known.join(', ')}.`);
  }
}

/** Refuses each unknown option. An ignored one, such as BullMQ's `delay` or `jobId`, would start a job early or twice. */
export function checkNames(call: string, options: unknown, known: readonly string[]): void {
  const usage = `${call} takes an object with the options ${known.join(', ')}`;
  must(isObject(options), `${usage}.`);
  for (const name in options) {
    must(
      known.includes(name) || options[name] === undefined,
      `${usage}. It has no option ${name}.`,
    );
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
  if (type !== 'AbortSignal') return type === 'other' || typeof value === nameOf(type);
  return typeof (value as Partial<AbortSignal>).addEventListener === 'function';
}

function nameOf(type: OptionType): string {
  return type === 'numeric' ? 'number' : type;
}

function reportType(call: CallName, name: string, value: unknown, type: OptionType): void {
  const message = `The option ${name} of ${call} must be of the type ${nameOf(type)}, not ${tagOf(value)}.`;
  if (type === 'numeric' && typeof value === 'string' && Number(value) >= 0) {
    warnOnce(`${message} The text is read as a number.`);
  } else if (type === 'boolean' && knownOptions[call].kind === 'read') {
    warnOnce(`${message} The option is ignored.`);
  } else refuse(message);
}

function reportUnknown(call: CallName, kind: Kind, name: string, value: unknown): void {
  const meant = otherNames[call]?.find(([pattern]) => pattern.test(name));
  if (meant !== undefined) refuse(`${call} has no option ${name}. Use ${meant[1]}.`);
  const habits = (name === 'headers' ? namesIn(value) : [name]).flatMap(
    (one) => habitOf(one) ?? [],
  );
  const lost = habits.find((habit) => wouldLose(call, kind, habit));
  if (lost !== undefined) refuse(`${call} has no option ${name}. ${adviceOn(call, lost)}`);
  warnOnce(`${call} has no option ${name}, and ignores it. Its options are ${namesOf(call)}.`);
}

/** Programs pass one object of options to all their calls, so an option that means nothing to a call is harmless. */
function wouldLose(call: CallName, kind: Kind, habit: Habit): boolean {
  // Programs also pass a grant on for its signal, and its fence means nothing to a further lock.
  if (habit.option === 'fence' && takesNoFence.has(call)) return false;
  return kind === 'write' || (kind === 'change' && !isLifetime(habit));
}

function isLifetime({ option }: Habit): boolean {
  return option === 'ttlMs' || option === 'lease';
}

function namesIn(headers: unknown): string[] {
  return headers instanceof Headers ? [...headers.keys()] : Object.keys(headers ?? {});
}

function adviceOn(call: CallName, habit: Habit): string {
  const { option, usage } = habit;
  const { types } = knownOptions[call];
  if (option !== null && types.has(option)) return `Use ${usage}.`;
  if (call === 'changeMembers') return 'Use expectedIndex.';
  if (call === 'txn' && isLifetime(habit)) return `Give each operation its own ${usage}.`;
  if (option === 'lease' && types.has('ttlMs')) return 'Use ttlMs, in milliseconds from now.';
  if (isLifetime(habit)) return `Pass ${usage}, to set or increment.`;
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
