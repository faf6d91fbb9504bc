// A node inside an application shares the environment with that application.
import { plainOptions } from '@quorate/raft/internals';
import { plainValue } from '@quorate/system';
import { isPathVariable } from './values.js';
import { isSetting, parsers } from './variables.js';

export type Texts = Readonly<Record<string, string>>;

/** The option `variables`, whose values override those of the process. */
export type GivenVariables = Readonly<Record<string, string | number | undefined>>;

/**
 * A copy with the inherited variables too, as of `Object.create(process.env)`. A variable that is
 * `undefined` stays, so that it can hide one of the process.
 */
export function plainVariables<Variables extends object>(given: Variables | undefined): Variables {
  return { ...given, ...plainOptions(given, parsers) };
}

/** With any of these, a node has a peer port. */
function isClusterVariable(name: string): boolean {
  return /^RAFT_(NODE_ID|INITIAL_MEMBERS|(ADVERTISE_)?HOST|SERVER_PORT|TLS_\w+)$/.test(name);
}

/**
 * Templates of env files have empty values, so an empty setting counts as not set. The exceptions
 * choose the volume or restrict access, and stay, so that their parsers reject them.
 */
export function withoutBlanks(given: Texts): Texts {
  const isBlank = (name: string, value: string) =>
    isSetting(name) &&
    plainValue(value) === '' &&
    !isPathVariable(name) &&
    name !== 'RAFT_TLS_ALLOWED_PEERS';
  const variables = Object.fromEntries(
    Object.entries(given).filter(([name, value]) => !isBlank(name, value)),
  );
  // A member without its id would take the id and the default directory of n1.
  const { RAFT_NODE_ID } = given;
  return RAFT_NODE_ID === undefined || isAlone(variables)
    ? variables
    : { ...variables, RAFT_NODE_ID };
}

/** Whether the node is a cluster by itself, and opens no peer port. */
export function isAlone(variables: Texts): boolean {
  return !Object.keys(variables).some(isClusterVariable);
}

/** The variables of `base`, overridden by the option `variables`. */
export function withOverrides(
  base: NodeJS.ProcessEnv,
  given: GivenVariables | undefined,
): NodeJS.ProcessEnv {
  const all = Object.entries<string | number | null | undefined>({
    ...base,
    ...plainVariables(given),
  });
  return Object.fromEntries(
    all.map(([name, value]) => [name, value === undefined ? value : String(value ?? '')]),
  );
}
