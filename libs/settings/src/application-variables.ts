// A node inside an application shares the environment with that application.
import { join } from 'node:path';
import { plainOptions } from '@quorate/raft/internals';
import { plainValue } from '@quorate/system';
import { settingNames } from './names.js';
import { nearMisses, nearMissFault } from './unknown-variables.js';
import { isPathVariable } from './variables.js';

type Texts = Readonly<Record<string, string>>;

const settings = Object.fromEntries(settingNames.map((name) => [name, true]));

/**
 * A copy with the inherited variables too, as of `Object.create(process.env)`. A variable that is
 * `undefined` stays, so that it can hide one of the process.
 */
export function plainVariables<Variables extends object>(given: Variables | undefined): Variables {
  return { ...given, ...plainOptions(given, settings) };
}

/** With any of these, a node has a peer port. */
export function isClusterVariable(name: string): boolean {
  return /^RAFT_(NODE_ID|INITIAL_MEMBERS|(ADVERTISE_)?HOST|SERVER_PORT|TLS_\w+)$/.test(name);
}

/**
 * Templates of env files have empty values, so an empty setting counts as not set. The exceptions
 * choose the volume or restrict access, and stay, so that their parsers reject them.
 */
export function withoutBlanks(given: Readonly<Record<string, string | undefined>>): Texts {
  const isBlank = (name: string, value: string) =>
    settingNames.some((setting) => setting === name) &&
    plainValue(value) === '' &&
    !isPathVariable(name) &&
    name !== 'RAFT_TLS_ALLOWED_PEERS';
  const variables = Object.fromEntries(
    Object.entries(given).flatMap(([name, value]) =>
      value === undefined || isBlank(name, value) ? [] : [[name, value]],
    ),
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

/** Not in `.quorate`, where the command `quorate` keeps the volumes of its nodes. */
export function applicationVolumeDir({ RAFT_NODE_ID = 'n1' }: Texts): string {
  return join('.quorate-state', plainValue(RAFT_NODE_ID));
}

/**
 * An error for each misspelt setting that the node would read. Names without Quorate's prefixes
 * belong to the application.
 */
export function misspellings(variables: Texts, isRead: (setting: string) => boolean): string[] {
  return nearMisses(variables, [])
    .filter(({ name, setting }) => /^\s*(RAFT|QUORATE)_/i.test(name) && isRead(setting))
    .map((miss) => nearMissFault(miss, applicationVolumeDir(variables)));
}
