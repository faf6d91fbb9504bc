import { checkNames, isObject } from '@quorate/client/internals';
import type { EmbedOptions, ServeOptions } from './options.js';
import { StartError } from './start-error.js';

type Rule = readonly [isValid: (value: unknown) => boolean, what: string];

export const isDuration = (ms: unknown) => typeof ms === 'number' && ms >= 0;
const hasMethods = (value: unknown, ...names: string[]) =>
  isObject(value) && names.every((name) => typeof Reflect.get(value, name) === 'function');

const rules: Readonly<Record<keyof EmbedOptions, Rule>> = {
  states: [
    (states) => isObject(states) && Object.values(states).every((one) => hasMethods(one, 'read')),
    'instances by their names, such as { stock: new Stock() }',
  ],
  formerState: [(name) => typeof name === 'string', 'the name of a state'],
  limits: [
    (limits) => isObject(limits) && !(Symbol.iterator in limits),
    "sizes by their prefixes, such as { 'cache/': '40MiB' }",
  ],
  server: [(server) => hasMethods(server, 'start'), 'the result of serve(), from quorate/server'],
  variables: [isObject, "an object, such as { RAFT_NODE_ID: 'n1' }"],
  inMemory: [(value) => typeof value === 'boolean', 'true or false'],
  timeoutMs: [(ms) => typeof ms === 'number' && ms > 0 && ms < 2 ** 31, 'a number of milliseconds'],
  volumeWaitMs: [isDuration, 'a number of milliseconds from 0'],
  logger: [
    (logger) => hasMethods(logger, 'info', 'warn', 'error'),
    'an object with the methods info, warn and error, such as console',
  ],
};

/**
 * Returns a copy that can be spread. An option that is ignored without an error could start a node
 * on the wrong volume, or outside its cluster.
 * @throws StartError
 */
export function checkedOptions(given: EmbedOptions): EmbedOptions {
  try {
    checkNames('embed', given, Object.keys(rules));
  } catch (cause) {
    throw new StartError(
      `${(cause as Error).message} Set the node's id, members, ports, volume and timing in the ` +
        "option variables: 'quorate node --help' lists them.",
    );
  }
  return checkedValues(given);
}

/** @throws QuorateError for an unknown option, and StartError for an invalid value */
export function checkServeOptions(given: ServeOptions): void {
  checkNames('serveNode', given, ['variables', 'logger']);
  checkedValues(given);
}

function checkedValues(given: EmbedOptions): EmbedOptions {
  const options: Record<string, unknown> = {};
  for (const [name, [isValid, what]] of Object.entries(rules)) {
    const value: unknown = Reflect.get(given, name);
    if (value === undefined) continue;
    if (!isValid(value)) throw new StartError(`${name} must be ${what}.`);
    options[name] = value;
  }
  return options;
}
