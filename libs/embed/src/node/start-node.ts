import { sizeText } from '@quorate/contract';
import { type BootstrapOptions, RaftError, type RaftNode, StorageError } from '@quorate/raft';
import { checkPorts, type Config, describeMemory, ownUrl } from '@quorate/settings';
import { releaseOnFailure } from '@quorate/typed/internals';
import type { Log } from '../log/log.js';
import type { EmbedOptions, Logger, RunningServer, Server } from '../options.js';
import { pause } from '../real-timers.js';
import type { StartingNode } from '../server/served-node.js';
import { NodeMachine } from '../states/node-machine.js';
import { Certificates } from '../tls/certificate.js';
import { findListenError } from './failures.js';
import { type OpenNode, openNode } from './open-node.js';
import { checkOwnName } from './own-name.js';

export interface RunningNode extends OpenNode {
  /** Transfers leadership if possible, answers the open requests, and closes all servers and files. */
  readonly close: () => Promise<void>;
}

type StartOptions = Omit<EmbedOptions, 'variables' | 'inMemory' | 'logger' | 'limits'>;

/** Starts a whole node, for `quorate node` or in an application. If a part fails, all parts are closed again. */
export async function startNode(
  config: Config,
  log: Log,
  options: StartOptions,
): Promise<RunningNode> {
  for (const warning of config.warnings) log.warn(warning);
  for (const warning of checkPorts(config)) log.warn(warning);
  const states = Object.values(options.states ?? {});
  const attempt = () => releaseOnFailure(states, () => startOnce(config, log, options));
  return waitingForVolume(attempt, log, options.volumeWaitMs ?? 0);
}

async function startOnce(config: Config, log: Log, options: StartOptions): Promise<RunningNode> {
  const { states, formerState, server } = options;
  const machine = new NodeMachine(states, { formerState });
  const end = new AbortController();
  let opening: Promise<OpenNode> | undefined;
  let listening: RunningServer | undefined;
  let leave: (() => Promise<void>) | undefined;
  const close = async () => {
    if (leave !== undefined) await leave();
    end.abort();
    const opened = await opening?.catch(() => undefined);
    opened?.stop();
    try {
      await opened?.node.close();
    } finally {
      await listening?.close();
    }
  };
  try {
    const ended = end.signal;
    const environment = { config, log, ended, certificates: new Certificates(config, log, ended) };
    const open = () => (opening ??= openNode(environment, machine, options));
    // The public type of a server hides what it gets.
    listening = await (server as Server<StartingNode> | undefined)?.start({
      ...environment,
      open,
      beforeStop: (step) => (leave = step),
    });
    const opened = await open();
    logStart(config, log, server !== undefined);
    checkOwnName(config, server && config.http, environment);
    if (config.bootstrap) await bootstrap(opened.node, log);
    return { ...opened, close };
  } catch (error) {
    await close();
    // If the node has stopped by itself meanwhile, this rejects with the cause, of which the error is only a result.
    const opened = await opening?.catch(() => undefined);
    await opened?.node.closed;
    throw error;
  }
}

function logStart(config: Config, log: Log, hasServer: boolean): void {
  const { placement, memory } = config;
  const places = [
    ...(hasServer ? [`HTTP ${ownUrl(config)}`] : []),
    placement === 'cluster' ? `raft ${config.raft.address}` : 'no peers, so nothing is replicated',
    placement === 'memory' ? 'no volume' : `volume ${config.volumeDir}`,
  ];
  log.info(`listening: ${places.join(', ')}`);
  log.info(
    `this node allows a quota of ${sizeText(memory.quotaBytes)}, with ${describeMemory(memory)}`,
  );
}

/** A node that has lost its volume does not create a cluster, but still starts: a member can add it again. */
async function bootstrap(node: RaftNode<unknown>, log: Log): Promise<void> {
  try {
    await bootstrapIfBlank(node, { timeoutMs: 10_000 });
  } catch (error) {
    if (!(error instanceof RaftError && error.code === 'already-bootstrapped')) throw error;
    log.warn(error.message);
  }
}

/**
 * Makes this node the first member of a new cluster, unless it belongs to one already.
 * @throws RaftError `already-bootstrapped` if this node is blank, and a cluster that lists it makes contact within `foundingWaitMs`
 */
export async function bootstrapIfBlank(
  node: RaftNode<unknown>,
  options?: BootstrapOptions,
): Promise<void> {
  try {
    await node.bootstrap(options);
  } catch (error) {
    const isRefused = error instanceof RaftError && error.code === 'already-bootstrapped';
    const { clusterId, lastIndex } = node.status;
    if (!isRefused || (clusterId === null && lastIndex === 0)) throw error;
  }
}

const retryMs = 200;

export function isVolumeInUse(error: unknown): error is StorageError {
  return error instanceof StorageError && error.code === 'in-use';
}

/**
 * Repeats a start while its volume is in use. A tool that restarts an application may not wait for the old process. That
 * process ends its requests before it closes its node, so the volume does not show whether it is stopping.
 */
export async function waitingForVolume<T>(
  start: () => Promise<T>,
  log: Pick<Logger, 'warn'>,
  waitMs: number,
): Promise<T> {
  for (let waitedMs = 0; ; waitedMs += retryMs) {
    try {
      return await start();
    } catch (error) {
      // The holder frees the port of its server after the volume.
      const isPortInUse = waitedMs > 0 && findListenError(error)?.code === 'EADDRINUSE';
      if (waitedMs >= waitMs || !(isVolumeInUse(error) || isPortInUse)) throw error;
      if (waitedMs === 0) {
        log.warn(`the volume is in use: waiting up to ${waitMs} ms for its holder to stop`);
      }
    }
    await pause(retryMs);
  }
}
