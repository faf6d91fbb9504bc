import type { LimitSize } from '@quorate/contract';
import { volumeFolders } from '../rules/default-volume.js';
import { memoryOfProcess, memoryWarnings, planMemory, type MemoryPlan } from '../rules/memory.js';
import { type NodeConfig, nodeConfigOf } from '../rules/node-config.js';
import { listedAddress } from '../rules/peer-endpoint.js';
import {
  type Environment,
  readVariables,
  rejectFaults,
  type Variables,
} from '../parse/read-variables.js';
import { type ServerConfig, serverConfigOf } from '../rules/server-config.js';
import type { LogFormat, LogLevel, Values } from '../parse/variables.js';

/** The settings of a node with the store. */
export interface Config extends NodeConfig, ServerConfig {
  readonly memory: MemoryPlan;
  /** The option `limits`, which only an embedded node has. */
  readonly prefixLimits?: ReadonlyMap<string, LimitSize>;
  /**
   * Whether the node is one of the local cluster, whose supervisor sets the list of initial
   * members.
   */
  readonly isSupervised: boolean;
  /** Whether clients may open channels. */
  readonly channels: boolean;
  readonly log: LogConfig;
}

export interface LogConfig {
  readonly level: LogLevel;
  readonly format: LogFormat;
}

/**
 * Reads the configuration of `quorate node`.
 * @param terminal whether the log is written to a terminal
 * @param meant see `Reader`
 * @throws ConfigError naming each wrong variable with the reason
 */
export function readConfig(
  env: Environment,
  terminal: boolean,
  meant: readonly string[] = [],
): Config {
  const variables = readVariables(env, { meant });
  return withStore(nodeConfigOf(variables, volumeFolders.node), variables, terminal);
}

/** Adds the settings of the store, its server and its log. @throws ConfigError */
export function withStore(node: NodeConfig, variables: Variables, terminal: boolean): Config {
  const { values, texts, unknown } = variables;
  const fault = `HTTP_SERVER_PORT and RAFT_SERVER_PORT are both ${node.raft.port}: they must differ`;
  rejectFaults(values.HTTP_SERVER_PORT === node.raft.port ? [fault] : [], unknown);
  const server = serverConfigOf(node.id, variables, listedAddress(values)?.host);
  const memory = planMemory(memoryOfProcess(), values.QUORATE_QUOTA);
  return {
    ...server,
    ...node,
    memory,
    warnings: [...node.warnings, ...server.warnings, ...memoryWarnings(memory)],
    isSupervised: texts.QUORATE_SUPERVISED === 'on',
    channels: values.QUORATE_CHANNELS,
    log: logConfigOf(values, terminal),
  };
}

export function logConfigOf(values: Values, terminal: boolean): LogConfig {
  return { level: values.LOG_LEVEL, format: values.LOG_FORMAT ?? (terminal ? 'pretty' : 'json') };
}
