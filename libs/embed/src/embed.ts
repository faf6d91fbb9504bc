import type { Client } from '@quorate/client';
import { type RaftNode, StorageError } from '@quorate/raft';
import { checkOptions } from './check-options.js';
import { directClient } from './client/direct-client.js';
import { readApplicationConfig } from './config/application-config.js';
import { type Config, ConfigError } from './config/config.js';
import { Log } from './log/log.js';
import { toLogger } from './log/sinks.js';
import { describeStartFailure } from './node/start-failure.js';
import { type RunningNode, startNode } from './node/start-node.js';
import type { EmbedOptions } from './options.js';
import { clearTimeout, setTimeout } from './services/real-timers.js';
import { StartError } from './start-error.js';

/** Without a majority, the client cannot revoke its leases. They expire then. */
const releaseMs = 2000;

const oneProcessAdvice =
  'Each process needs a node id, a peer port and a volume of its own. Workers of pm2 or node:cluster cannot share a node: ' +
  "run 'quorate node' beside them, and connect them to its URL.";

/** A whole node in this process. */
export interface Embedded extends AsyncDisposable {
  /** Keys, locks and watches. It calls the node directly, and closes with it. */
  readonly db: Client;
  readonly node: RaftNode<unknown>;
  /** Why this node or one of its states cannot serve requests now, for a readiness probe; null when all can. */
  readonly unreadiness: string | null;
  /** Closes `db`, transfers leadership, and closes all ports and files. Closing twice is no error. */
  close(): Promise<void>;
}

/**
 * Starts a whole node in this process, with the variables of `quorate node`. Without variables it is a cluster by itself.
 * Resolves when its volume is loaded, and does not wait for other nodes.
 * @throws StartError
 */
export async function embed(options: EmbedOptions = {}): Promise<Embedded> {
  checkOptions(options);
  const config = configOf(options);
  const running = await start(config, options);
  const { node, machine } = running;
  const db = directClient(running, { timeoutMs: options.timeoutMs });
  if (config.placement === 'memory') await node.barrier();
  let closing: Promise<void> | undefined;
  const close = () => (closing ??= release(db).then(running.close));
  return {
    db,
    node,
    get unreadiness() {
      if (closing !== undefined) return `${config.id} is stopping.`;
      return node.unreadiness ?? machine.unreadinessOfStates;
    },
    close,
    [Symbol.asyncDispose]: close,
  };
}

function configOf(options: EmbedOptions): Config {
  try {
    return readApplicationConfig(options);
  } catch (cause) {
    throw cause instanceof ConfigError ? new StartError(cause.message, { cause }) : cause;
  }
}

async function start(config: Config, options: EmbedOptions): Promise<RunningNode> {
  try {
    return await startNode(config, new Log(toLogger(options.logger)), options);
  } catch (cause) {
    const message = describeStartFailure(cause, config);
    const isShared = cause instanceof StorageError && cause.code === 'in-use';
    throw new StartError(isShared ? `${message}\n${oneProcessAdvice}` : message, { cause });
  }
}

function release(db: Client): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, releaseMs);
    void db.close().then(() => {
      clearTimeout(timer);
      resolve();
    });
  });
}
