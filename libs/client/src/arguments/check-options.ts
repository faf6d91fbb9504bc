import { must, QuorateError } from '../error.js';
import { awaitAdvice } from '../failures/advice.js';
import { type Habit, habitOf } from './option-hints.js';
import { type CallName, knownOptions, type OptionType } from './known-options.js';
import { warnOnce, warnOrReject } from './warn-once.js';

const keepTtl = [/^(keep_?ttl|ignore_?lease)$/i, 'keepTtl: true'] as const;

/** Options that only one kind of call has. */
const otherNames: Partial<Record<CallName, readonly (readonly [RegExp, usage: string])[]>> = {
  set: [keepTtl],
  setJson: [keepTtl],
  lock: [[/^(wait|no_?wait|ifAvailable|blocking)$/i, 'waitMs, in milliseconds; 0 does not wait']],
  unlock: [[/^(token|fence|fencingToken)$/, 'ifToken']],
};

/**
 * Makes sure that a call ignores no option without a warning. What an unknown option looks like decides only the advice.
 * @throws QuorateError `invalid-argument` for null, for a known option of the wrong type, and with `strict` for any ignored option
 */
export function checkOptions(call: CallName, options: unknown, strict: boolean): void {
  if (!isOptions(options)) {
    const message = `The options of ${call} must be an object with ${namesOf(call)}, not ${tagOf(options)}.`;
    if (options === null || options === undefined) refuse(message);
    // `keys.map(db.remove, db)` passes a number here.
    return warnOrReject(strict, message, 'The argument is ignored.');
  }
  for (const name in options) {
    const problem = whyIgnored(call, name, options);
    if (problem !== null) warnOrReject(strict, problem, 'The option is ignored.');
  }
}

function whyIgnored(call: CallName, name: string, options: Record<string, unknown>): string | null {
  const value = options[name];
  const type = knownOptions[call].types.get(name);
  if (value === undefined) {
    if (type === undefined) return null;
    if (name === 'ifToken') return 'unlock with ifToken: undefined takes the lock from any holder.';
    if (name !== 'ifIndex' || options.ifAbsent === true) return null;
    return 'A write with ifIndex: undefined has no condition. For a key that may be missing, pass ifIndex: entry?.index ?? null.';
  }
  if (type === undefined) return `${call} has no option ${name}. ${adviceFor(call, name, value)}`;
  if (value !== null && !hasType(value, type)) {
    const message = `The option ${name} of ${call} must be of the type ${nameOf(type)}, not ${tagOf(value)}.${awaitAdvice(value)}`;
    if (type === 'boolean' && knownOptions[call].kind === 'read') return message;
    // Releases before 0.16 ignored this option, whatever its value.
    if (name === 'onError') return message;
    if (type !== 'numeric' || typeof value !== 'string' || !(Number(value) >= 0)) refuse(message);
    warnOnce(`${message} The text is read as a number.`);
  }
  if (name === 'maxStaleMs' && options.consistency !== 'bounded') {
    return "A read with maxStaleMs needs consistency: 'bounded'.";
  }
  const lacksStart = name === 'reset' && value === false && options.after === undefined;
  return lacksStart ? 'A watch with reset: false needs the option after.' : null;
}

/** The same for an argument with fields. */
export function checkFields(
  what: string,
  given: object,
  known: readonly string[],
  strict: boolean,
): void {
  for (const [name, value] of Object.entries(given)) {
    if (value === undefined || known.includes(name)) continue;
    const problem = `${what} has no field ${name}. Its fields are ${known.join(', ')}.`;
    warnOrReject(strict, problem, 'The field is ignored.');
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

function adviceFor(call: CallName, name: string, value: unknown): string {
  const meant = otherNames[call]?.find(([pattern]) => pattern.test(name));
  if (meant !== undefined) return `Use ${meant[1]}.`;
  const [habit] = (name === 'headers' ? namesIn(value) : [name]).flatMap(
    (one) => habitOf(one) ?? [],
  );
  if (habit !== undefined && knownOptions[call].kind === 'write') return adviceOn(call, habit);
  return `Its options are ${namesOf(call)}.`;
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
  if (option === 'fence') return 'Pass the fence to each write, or to txn.';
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
