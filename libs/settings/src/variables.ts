import { existsSync } from 'node:fs';
import type { InitialMember } from '@quorate/raft';
import { idPattern, parseAllowedPeers } from '@quorate/raft/internals';
import { meantPath, plainValue, unquoted } from '@quorate/system';
import { isHost, parseMemberList } from './member-list.js';
import { strayTextIn, volumeDirOf } from './volume-dir.js';

/**
 * The variables that `fromEnvironment`, `embed` and `quorate node` all read. A parser takes the result of `cleanValue`, and throws an
 * Error whose message begins with "must".
 */
export const variableParsers = {
  RAFT_NODE_ID: parseNodeId,
  RAFT_INITIAL_MEMBERS: parseMembers,
  RAFT_BOOTSTRAP: parseSwitch,
  RAFT_VOLUME_DIR: parseDirectory,
  RAFT_HOST: parseHost,
  RAFT_SERVER_PORT: parsePort,
  RAFT_ADVERTISE_HOST: parseHost,
  RAFT_HOLD_FEATURES: parseSwitch,
  RAFT_TLS_CERT_FILE: parseFile,
  RAFT_TLS_KEY_FILE: parseFile,
  RAFT_TLS_CA_FILE: parseFile,
  RAFT_TLS_ALLOWED_PEERS: parseAllowedPeers,
  QUORATE_INSECURE: parseSwitch,
};

type Parsers = typeof variableParsers;
export type Variables = {
  readonly [Name in keyof Parsers]?: ReturnType<Parsers[Name]> | undefined;
};

export const isPathVariable = (name: string): boolean => /_(FILE|DIR)$/.test(name);

/** Leaves a path as it is, because a file can have quotes or `#` in its name. */
export function cleanValue(name: string, text: string): string {
  return isPathVariable(name) ? text : plainValue(text);
}

export function parseSwitch(text: string): boolean {
  check(/^(on|off|true|false)$/i.test(text), 'on, off, true or false');
  return /^(on|true)$/i.test(text);
}

export function parsePort(text: string): number {
  const port = Number(text);
  check(/^\d{1,5}$/.test(text) && port >= 1 && port <= 65_535, 'a port, 1 to 65535');
  return port;
}

export function parseHost(text: string): string {
  const host = text.replace(/\.$/, '');
  check(isHost(host), 'a host name or an IP address');
  return host;
}

export function parseFile(text: string): string {
  const path = meantPath(existsSync(meantPath(text)) ? text : plainValue(text));
  check(path !== '', 'the path of a file, but is empty. Set it, or remove the variable');
  return path;
}

/** Returns the text unchanged, because an existing volume may have its quotes or spaces in its name. */
function parseDirectory(text: string): string {
  check(
    unquoted(text) !== '',
    'the path of a directory, but is empty. Set it, or remove the variable to use the default directory',
  );
  const stray = strayTextIn(volumeDirOf(text).path);
  check(
    stray === null,
    `a plain path, but ${stray ?? ''} would become part of a directory's name. Write the path without variables, quotes and comments. If that name is intended, create the directory first`,
  );
  return text;
}

function parseNodeId(text: string): string {
  check(idPattern.test(text), '1 to 63 characters of A-Z a-z 0-9 . _ -');
  return text;
}

function parseMembers(text: string): InitialMember[] {
  const { members, faults } = parseMemberList(text);
  check(
    faults.length === 0,
    `like n1=host1:9000,n2=host2:9000,n3=host3:9000: ${faults.join('; ')}`,
  );
  return members;
}

function check(holds: boolean, rule: string): void {
  if (!holds) throw new Error(`must be ${rule}`);
}
