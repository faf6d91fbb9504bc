import { closest } from 'fastest-levenshtein';
import type { EmbedOptions } from './options.js';
import { StartError } from './start-error.js';

type Rule = readonly [isValid: (value: unknown) => boolean, what: string];

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const hasMethods = (value: unknown, ...names: string[]) =>
  isObject(value) && names.every((name) => typeof Reflect.get(value, name) === 'function');

const rules: Readonly<Record<keyof EmbedOptions, Rule>> = {
  states: [
    (states) => isObject(states) && Object.values(states).every((one) => hasMethods(one, 'read')),
    'instances by their names, such as { stock: new Stock() }',
  ],
  formerState: [(name) => typeof name === 'string', 'the name of a state'],
  server: [(server) => hasMethods(server, 'start'), 'the result of serve(), from quorate/server'],
  variables: [isObject, "an object, such as { RAFT_NODE_ID: 'n1' }"],
  inMemory: [(value) => typeof value === 'boolean', 'true or false'],
  timeoutMs: [(ms) => typeof ms === 'number' && ms > 0 && ms < 2 ** 31, 'a number of milliseconds'],
  volumeWaitMs: [(ms) => typeof ms === 'number' && ms >= 0, 'a number of milliseconds from 0'],
  logger: [
    (logger) => hasMethods(logger, 'info', 'warn', 'error'),
    'an object with the methods info, warn and error, such as console',
  ],
};

/**
 * An option that is ignored without an error could start a node on the wrong volume, or outside its cluster.
 * @throws StartError
 */
export function checkOptions(options: EmbedOptions): void {
  if (!isObject(options)) throw new StartError('The options of embed must be an object.');
  const known = new Map(Object.entries(rules));
  for (const [name, value] of Object.entries(options)) {
    const [isValid, what] = known.get(name) ?? [];
    if (isValid === undefined) {
      throw new StartError(
        `An embedded node has no option ${name}. Did you mean ${closest(name, [...known.keys()])}? ` +
          "Its id, members, volume and timing are variables: 'quorate node --help' lists them.",
      );
    }
    if (value !== undefined && !isValid(value)) throw new StartError(`${name} must be ${what}.`);
  }
}
