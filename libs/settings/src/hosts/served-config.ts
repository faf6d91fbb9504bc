import {
  type GivenVariables,
  plainVariables,
  withOverrides,
} from '../parse/application-variables.js';
import { ConfigError } from '../parse/config-error.js';
import { checkHttpPort } from '../rules/open-ports.js';
import { readVariables, type Variables } from '../parse/read-variables.js';
import { type ServerConfig, serverConfigOf } from '../rules/server-config.js';
import { isOfServer, settingNames } from '../parse/variables.js';

/**
 * Reads the variables of a server whose node the application configures. The node's own variables,
 * which begin with `RAFT_`, are left to `fromEnvironment`.
 * @throws ConfigError
 */
export function readServedVariables(given: GivenVariables | undefined) {
  const names: string[] = settingNames.filter(isOfServer);
  const foreign = Object.entries(plainVariables(given))
    .filter(([name, value]) => value !== undefined && !names.includes(name))
    .map(([name]) => name);
  if (foreign.length > 0) {
    throw new ConfigError([
      `The server does not read ${foreign.join(', ')}. Its variables are ${names.join(', ')}. Pass the node's variables to fromEnvironment.`,
    ]);
  }
  return readVariables(withOverrides(process.env, given), {
    isRead: isOfServer,
    isApplication: true,
  });
}

/**
 * @param listedHost the host at which the node's peers reach it
 * @throws ConfigError, also for a port that would be open to anyone on the network
 */
export function servedConfigOf(
  id: string,
  listedHost: string | undefined,
  variables: Variables,
): ServerConfig {
  const config = serverConfigOf(id, variables, listedHost);
  const openPort = checkHttpPort(config, variables.unknown);
  return { ...config, warnings: [...variables.unknown.values(), ...config.warnings, ...openPort] };
}
