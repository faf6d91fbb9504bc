import { applicationConfigOf } from './application-config.js';
import { type GivenVariables, withOverrides } from '../parse/application-variables.js';
import { type Config, withStore } from './config.js';
import { nodeConfigOf } from '../rules/node-config.js';
import { readVariables } from '../parse/read-variables.js';
import { isOfNode, isOfServer } from '../parse/variables.js';

/** The options of `embed` that decide which variables it reads. */
interface EmbedChoices {
  readonly variables?: GivenVariables | undefined;
  readonly inMemory?: boolean | undefined;
  readonly server?: unknown;
}

/**
 * Reads the configuration of `embed`. An application may use the names of the log's settings for
 * itself, and without a server also those of the server. Faults are injected at the peer port.
 * @throws ConfigError
 */
export function readEmbeddedConfig({ variables: given, inMemory, server }: EmbedChoices): Config {
  const needsServer = (name: string) =>
    isOfServer(name) && !isOfNode(name) && name !== 'QUORATE_CHAOS';
  const isRead = (name: string) =>
    !name.startsWith('LOG_') && (server !== undefined || !needsServer(name));
  const env = withOverrides(inMemory === true ? {} : process.env, given);
  const variables = readVariables(env, { isRead, isApplication: true });
  const node =
    inMemory === true
      ? nodeConfigOf(variables, null)
      : applicationConfigOf(variables, env.NODE_ENV);
  return withStore(node, variables, false);
}
