import {
  misspellings,
  plainVariables,
  ServerEnvironment,
  serverContradictions,
  unknownVariables,
} from '@quorate/settings';
import { variablesOf } from '../config/application-config.js';
import { openHttpPortFault } from '../config/open-ports.js';
import { type ServerConfig, serverConfigOf } from '../config/server-config.js';
import { ConfigError, parseVariables } from '../config/variables.js';
import type { ServeOptions } from '../options.js';

const names = Object.keys(ServerEnvironment.shape);
const isOfServer = (name: string) => names.includes(name);

/**
 * Reads the variables of a server whose node the application configures. The node's own variables,
 * which begin with `RAFT_`, are left to `fromEnvironment`.
 * @throws ConfigError
 */
export function readServerVariables(options: ServeOptions) {
  const variables = plainVariables(options.variables);
  const foreign = Object.keys(variables).filter(
    (name) => variables[name] !== undefined && !isOfServer(name),
  );
  if (foreign.length > 0) {
    throw new ConfigError([
      `The server does not read ${foreign.join(', ')}. Its variables are ${names.join(', ')}. Pass the node's variables to fromEnvironment.`,
    ]);
  }
  const texts = variablesOf({ variables }, (name) => /^\s*(HTTP|QUORATE)_/i.test(name));
  const misspelt = misspellings(texts, isOfServer);
  if (misspelt.length > 0) throw new ConfigError(misspelt);
  const unknown = unknownVariables(texts, []);
  return { values: parseVariables(ServerEnvironment, texts, unknown), unknown };
}

/**
 * @param listedHost the host at which the node's peers reach it
 * @throws ConfigError, also for a port that would be open to anyone on the network
 */
export function readServerConfig(
  id: string,
  listedHost: string | undefined,
  options: ServeOptions,
): ServerConfig {
  const { values, unknown } = readServerVariables(options);
  const config = serverConfigOf(id, values, listedHost);
  const faults = [
    ...serverContradictions(values, listedHost),
    openHttpPortFault(config) ?? [],
  ].flat();
  if (faults.length > 0) throw new ConfigError([...faults, ...unknown]);
  return { ...config, warnings: [...unknown, ...config.warnings] };
}
