import { hasCode, must, QuorateError } from '../error.js';
import { type Backoff, retry } from '../failures/retry.js';
import type { UpdateOptions, ReadOptions, SetOptions } from '../options.js';
import type { Place } from '../ordering/place.js';
import { withoutOrder } from '../ordering/without-order.js';
import { Call, type CallTerms } from '../routing/call.js';
import type { Deadline } from '../time/deadline.js';
import type { Entry } from './entry.js';
import { hasRoundedNumber } from './rounding.js';

/** Returns the new value for the current one, which is undefined if there is no such key. It may run several times. */
export type Update<T> = (value: T | undefined) => T | Promise<T>;

/** Reads the key, and writes it on condition that it has not changed since. Repeats both if it has. */
export function readAndWrite<T>(
  db: {
    getEntry(key: string, options: ReadOptions): Promise<Entry | null>;
    setJson(key: string, value: unknown, options: SetOptions): Promise<unknown>;
  },
  key: string,
  change: Update<T>,
  {
    signal,
    ttlMs,
    lease,
    fence,
    keepTtl = ttlMs === undefined && lease === undefined,
  }: UpdateOptions,
  { deadline, place, stepAside }: { deadline: Deadline; place: Place; stepAside: () => void },
): Promise<T> {
  // While the update has its place, its requests would otherwise wait behind that place.
  const terms = () =>
    place.isLeft ? deadline.terms(signal) : withoutOrder(deadline.terms(signal));
  // Not a variable: the minifier of webpack 5.114 takes that for a constant, and writes invalid code.
  const last: { conflict?: QuorateError } = {};
  const attempt = async () => {
    const entry = await db.getEntry(key, terms());
    const whyLate = () => last.conflict ?? tooSlow(key);
    const changing = change(entry === null ? undefined : (exactValueOf(entry) as T));
    if (isThenable(changing)) stepAside();
    const value = await inTime(changing, deadline.terms(signal), whyLate);
    // A write without time for its answer would leave the outcome unknown.
    if (deadline.leftMs === 0) throw whyLate();
    must(
      value !== undefined,
      'The update function returned undefined. Nothing was changed. Return the new value.',
    );
    const write = { ttlMs, lease, keepTtl, fence, ifIndex: entry?.index ?? null };
    try {
      await db.setJson(key, value, { ...write, ...terms() });
      return value;
    } catch (error) {
      if (!hasCode(error, 'condition-failed')) throw error;
      last.conflict = contended(key);
      throw last.conflict;
    }
  };
  // An error of `change` ends the update, whatever its code.
  const mayRepeat = (error: unknown) => error !== undefined && error === last.conflict;
  return retry(attempt, { ...deadline.terms(signal), mayRepeat, backoffAfter });
}

/**
 * Later calls on the key wait through the pause after a conflict, so it lasts at most about as long
 * as the attempt did. A fixed limit would leave no pause between distant processes, whose attempts
 * would then keep colliding.
 */
function backoffAfter(attemptMs: number): Backoff {
  return { maxMs: Math.min(Math.max(2 * attemptMs, 20), 1000) };
}

function isThenable(value: unknown): boolean {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === 'function';
}

/** An update writes the whole value back, so it would also round a number that it does not change. */
function exactValueOf(entry: Entry): unknown {
  const value = entry.json();
  must(
    !hasRoundedNumber(entry.value),
    `The value of '${entry.key}' has a number that JavaScript would round. Nothing was changed. Store that number as a string, or change the text with getEntry, and set with ifIndex.`,
  );
  return value;
}

/** Waits for the result of a user's function, but ends at the time limit or the signal. A later result is ignored. */
async function inTime<T>(
  result: T | Promise<T>,
  terms: CallTerms,
  whyLate: () => QuorateError,
): Promise<T> {
  const settled = Promise.resolve(result);
  const wait = new Call<void>(terms);
  const end = () => wait.resolve();
  settled.then(end, end);
  await wait.result.catch((error: unknown) => {
    throw hasCode(error, 'timeout') ? whyLate() : error;
  });
  return settled;
}

function tooSlow(key: string): QuorateError {
  const message = `The new value of '${key}' was not ready within the timeout. Nothing was changed. Raise timeoutMs.`;
  return new QuorateError('timeout', message, { retryable: true });
}

export function contended(key: string): QuorateError {
  const message = `Other writes have kept the key '${key}' busy until the timeout. Try again, or use increment or a lock.`;
  return new QuorateError('contended', message, { retryable: true });
}
