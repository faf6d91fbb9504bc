// The client and the Raft library each check option names. These cases keep their rules the same.
import { expect } from 'vitest';

/** Checks the options of a call that knows `signal`, and does not know `wrong`. */
type Check = (options: object) => void;
type Verify = (check: Check) => void;

const accepts =
  (options: object): Verify =>
  (check) =>
    expect(() => check(options)).not.toThrow();

const rejects =
  (options: object): Verify =>
  (check) =>
    expect(() => check(options)).toThrow('has no option wrong.');

/** Other code never sees the pollution, because it ends before the check returns. */
const polluted =
  (wrong: unknown, verify: Verify): Verify =>
  (check) =>
    verify((options) => {
      Reflect.set(Object.prototype, 'wrong', wrong);
      try {
        check(options);
      } finally {
        Reflect.deleteProperty(Object.prototype, 'wrong');
      }
    });

const inheriting = (defaults: object) => Object.create(defaults) as object;
const { signal } = new AbortController();

/** Each case has what a checker does, and a function that verifies it. */
export const optionCases: [string, Verify][] = [
  ['rejects an unknown option', rejects({ wrong: 1 })],
  ['rejects an unknown option that is null', rejects({ wrong: null })],
  ['rejects an unknown option that is a function', rejects({ wrong: () => 1 })],
  ['accepts an unknown option that is undefined', accepts({ wrong: undefined })],
  ['accepts an inherited option', accepts(inheriting({ signal }))],
  ['rejects an inherited unknown option', rejects(inheriting({ wrong: 1 }))],
  ['accepts an inherited option that is undefined', accepts(inheriting({ wrong: undefined }))],
  ['accepts the inherited method of an AbortController', accepts(new AbortController())],
  ['accepts options without a prototype', accepts({ __proto__: null, signal })],
  ['rejects an unknown option without a prototype', rejects({ __proto__: null, wrong: 1 })],
  ['ignores a value on Object.prototype', polluted(1, accepts({}))],
  ['ignores a function on Object.prototype', polluted(() => 1, accepts({}))],
  ['rejects an own option that Object.prototype has too', polluted(1, rejects({ wrong: 1 }))],
];
