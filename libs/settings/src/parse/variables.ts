import { parseAllowedPeers } from '@quorate/raft/internals';
import {
  parseAutopilotMode,
  parseBytes,
  parseChoice,
  parseCount,
  parseDirectory,
  parseFile,
  parseHost,
  parseList,
  parseLogPositions,
  parseMembers,
  parseMillisecondRange,
  parseMilliseconds,
  parseNodeId,
  parseOrigins,
  parsePort,
  parsePriority,
  parseSwitch,
} from './values.js';

/** All variables of a node, each with the parser of its value. */
export const parsers = {
  RAFT_NODE_ID: parseNodeId,
  HTTP_SERVER_PORT: parsePort,
  RAFT_SERVER_PORT: parsePort,
  RAFT_VOLUME_DIR: parseDirectory,
  RAFT_INITIAL_MEMBERS: parseMembers,
  RAFT_BOOTSTRAP: parseSwitch,
  HTTP_HOST: parseHost,
  RAFT_HOST: parseHost,
  HTTP_ADVERTISE_HOST: parseHost,
  RAFT_ADVERTISE_HOST: parseHost,
  RAFT_HEARTBEAT_MS: parseMilliseconds,
  RAFT_ELECTION_MS: parseMillisecondRange,
  RAFT_PRIORITY: parsePriority,
  RAFT_LEASE_READS: parseSwitch,
  RAFT_SNAPSHOT_ENTRIES: parseCount,
  RAFT_TRAILING_ENTRIES: parseCount,
  RAFT_SKIP_COMMANDS: parseLogPositions,
  RAFT_HOLD_FEATURES: parseSwitch,
  RAFT_AUTOPILOT: parseAutopilotMode,
  RAFT_AUTOPILOT_DEAD_AFTER_MS: parseMilliseconds,
  RAFT_AUTOPILOT_MIN_VOTERS: parseCount,
  RAFT_TLS_CERT_FILE: parseFile,
  RAFT_TLS_KEY_FILE: parseFile,
  RAFT_TLS_CA_FILE: parseFile,
  RAFT_TLS_ALLOWED_PEERS: parseAllowedPeers,
  QUORATE_QUOTA: parseBytes,
  QUORATE_CHAOS: parseSwitch,
  QUORATE_TLS_CERT_FILE: parseFile,
  QUORATE_TLS_KEY_FILE: parseFile,
  QUORATE_TOKENS_FILE: parseFile,
  QUORATE_INSECURE: parseSwitch,
  QUORATE_ALLOWED_ORIGINS: parseOrigins,
  QUORATE_ALLOWED_HOSTS: parseList,
  QUORATE_CHANNELS: parseSwitch,
  LOG_LEVEL: (text: string) => parseChoice(text, ['debug', 'info', 'warn', 'error']),
  LOG_FORMAT: (text: string) => parseChoice(text, ['pretty', 'json']),
};

export type SettingName = keyof typeof parsers;

export const settingNames = Object.keys(parsers) as SettingName[];

export const isSetting = (name: string): name is SettingName => Object.hasOwn(parsers, name);

/**
 * The values of variables that are not set. Those of the Raft node are also the library's defaults.
 */
export const defaults = {
  RAFT_NODE_ID: 'n1',
  HTTP_SERVER_PORT: '8000',
  RAFT_INITIAL_MEMBERS: '',
  RAFT_BOOTSTRAP: 'off',
  HTTP_HOST: '127.0.0.1',
  RAFT_HEARTBEAT_MS: '100',
  RAFT_ELECTION_MS: '500-1000',
  RAFT_PRIORITY: '10',
  RAFT_LEASE_READS: 'off',
  RAFT_TRAILING_ENTRIES: '10000',
  RAFT_SKIP_COMMANDS: '',
  RAFT_HOLD_FEATURES: 'off',
  RAFT_AUTOPILOT: 'off',
  RAFT_AUTOPILOT_DEAD_AFTER_MS: '3600000',
  QUORATE_CHAOS: 'off',
  QUORATE_INSECURE: 'off',
  QUORATE_ALLOWED_ORIGINS: '',
  QUORATE_ALLOWED_HOSTS: '',
  QUORATE_CHANNELS: 'on',
  LOG_LEVEL: 'info',
} satisfies Partial<Record<SettingName, string>>;

/** The parsed values, with their defaults. */
export type Values = {
  readonly [Name in SettingName]:
    | ReturnType<(typeof parsers)[Name]>
    | (Name extends keyof typeof defaults ? never : undefined);
};

export type LogLevel = Values['LOG_LEVEL'];
export type LogFormat = NonNullable<Values['LOG_FORMAT']>;

/** The variables of the Raft node, which work with every state machine. */
export function isOfNode(name: string): boolean {
  return name.startsWith('RAFT_') || name === 'QUORATE_INSECURE';
}

/** The variables of the HTTP server, which needs no store. */
export function isOfServer(name: string): boolean {
  return /^(HTTP_|QUORATE_(TLS_|TOKENS_|ALLOWED_|CHAOS|INSECURE))/.test(name);
}
