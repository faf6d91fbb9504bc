import type { Client } from '@quorate/client';
import { setOwnReplica } from '@quorate/client/internals';
import type { RaftNode } from '@quorate/raft';
import { refusalOf } from '@quorate/raft/internals';
import { closest } from 'fastest-levenshtein';
import { directClient } from './client/direct-client.js';
import { readApplicationConfig } from './config/application-config.js';
import { type Config, ConfigError } from './config/config.js';
import { Log, toLogger } from './log/log.js';
import { describeStartFailure } from './node/failures.js';
import { JointStop } from './node/joint-stop.js';
import { isVolumeInUse, type RunningNode, startNode } from './node/start-node.js';
import { untilReady } from './node/until-ready.js';
import type { CloseOptions, EmbedOptions, ReadyOptions } from './options.js';
import { now, waitAtMost } from './real-timers.js';

/** Without a majority, the client cannot revoke its leases. They expire then. */
const releaseMs = 2000;
/** Docker kills a process 10 seconds after SIGTERM, and the node still has to close. */
const defaultCloseMs = 8000;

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
  /**
   * Resolves when `unreadiness` is null, and logs meanwhile what it waits for.
   * @throws RaftError `stopped` if the node closes first; `deadline`, `aborted`
   */
  ready(options?: ReadyOptions): Promise<void>;
  /**
   * Call this at SIGTERM, before you wait for your requests. This replica then reports that it is not ready, and other replicas that
   * stop keep a majority for it until its `close`.
   */
  announceStop(): void;
  /**
   * Closes `db`, and stays while another stopping replica needs this node's vote. Then transfers leadership, and closes all ports
   * and files. Closing twice is no error.
   */
  // oxlint-disable-next-line typescript/unified-signatures -- The second signature lets `close` be a listener, whatever its argument.
  close(options?: CloseOptions): Promise<void>;
  close(): Promise<void>;
}

/** An embedded node has not started, and has left nothing open. The message says what to change. */
export class StartError extends Error {
  override readonly name = 'StartError';
}

/**
 * Starts a whole node in this process, with the variables of `quorate node`. Without variables it is a cluster by itself.
 * Resolves when its volume is loaded, and does not wait for other nodes.
 * @throws StartError; you can then call it again with the same states
 */
export async function embed(options: EmbedOptions = {}): Promise<Embedded> {
  checkOptions(options);
  const config = configOf(options);
  const log = new Log(toLogger(options.logger));
  const running = await start(config, log, options);
  const { node, machine } = running;
  const db = directClient(running, { timeoutMs: options.timeoutMs });
  if (config.placement === 'memory') await node.barrier();
  const jointStop = new JointStop(running, machine.store);
  const states = Object.values(options.states ?? {});
  setOwnReplica(db, {
    refusal: () => states.map(refusalOf).find((refusal) => refusal !== null) ?? null,
    finishing: (work) => jointStop.finishing(work),
  });
  const closeWithin = async (timeoutMs: number) => {
    const end = now() + timeoutMs;
    await waitAtMost(Math.min(releaseMs, timeoutMs), db.close());
    await jointStop.leave(end - now());
    await running.close();
  };
  let isStopping = false;
  let closing: Promise<void> | undefined;
  const close = async (limit?: CloseOptions) => {
    const timeoutMs = limit?.timeoutMs ?? defaultCloseMs;
    if (!isDuration(timeoutMs)) {
      throw new RangeError(
        'timeoutMs must be a number of milliseconds from 0. Nothing was closed.',
      );
    }
    isStopping = true;
    await (closing ??= closeWithin(timeoutMs));
  };
  const app: Embedded = {
    db,
    node,
    get unreadiness() {
      if (isStopping) return `${config.id} is stopping.`;
      return node.unreadiness ?? machine.unreadinessOfStates;
    },
    ready: (limits) => untilReady(app, log, limits),
    announceStop() {
      if (!isStopping) jointStop.finishing();
      isStopping = true;
    },
    close,
    [Symbol.asyncDispose]: close,
  };
  return app;
}

function configOf(options: EmbedOptions): Config {
  try {
    return readApplicationConfig(options);
  } catch (cause) {
    throw cause instanceof ConfigError ? new StartError(cause.message, { cause }) : cause;
  }
}

async function start(config: Config, log: Log, options: EmbedOptions): Promise<RunningNode> {
  const { volumeWaitMs = 15_000 } = options;
  try {
    return await startNode(config, log, { ...options, volumeWaitMs });
  } catch (cause) {
    const message = describeStartFailure(cause, config);
    throw new StartError(isVolumeInUse(cause) ? `${message}\n${oneProcessAdvice}` : message, {
      cause,
    });
  }
}

type Rule = readonly [isValid: (value: unknown) => boolean, what: string];

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
const isDuration = (ms: unknown) => typeof ms === 'number' && ms >= 0;
const hasMethods = (value: unknown, ...names: string[]) =>
  isObject(value) && names.every((name) => typeof Reflect.get(value, name) === 'function');

const rules: Readonly<Record<keyof EmbedOptions, Rule>> = {
  states: [
    (states) => isObject(states) && Object.values(states).every((one) => hasMethods(one, 'read')),
    'instances by their names, such as { stock: new Stock() }',
  ],
  formerState: [(name) => typeof name === 'string', 'the name of a state'],
  limits: [
    (limits) => isObject(limits) && !(Symbol.iterator in limits),
    "sizes by their prefixes, such as { 'cache/': '40MiB' }",
  ],
  server: [(server) => hasMethods(server, 'start'), 'the result of serve(), from quorate/server'],
  variables: [isObject, "an object, such as { RAFT_NODE_ID: 'n1' }"],
  inMemory: [(value) => typeof value === 'boolean', 'true or false'],
  timeoutMs: [(ms) => typeof ms === 'number' && ms > 0 && ms < 2 ** 31, 'a number of milliseconds'],
  volumeWaitMs: [isDuration, 'a number of milliseconds from 0'],
  logger: [
    (logger) => hasMethods(logger, 'info', 'warn', 'error'),
    'an object with the methods info, warn and error, such as console',
  ],
};

/**
 * An option that is ignored without an error could start a node on the wrong volume, or outside its cluster.
 * @throws StartError
 */
function checkOptions(options: EmbedOptions): void {
  if (!isObject(options)) throw new StartError('The options of embed must be an object.');
  const known = new Map(Object.entries(rules));
  for (const [name, value] of Object.entries(options)) {
    const [isValid, what] = known.get(name) ?? [];
    if (isValid === undefined) {
      throw new StartError(
        `An embedded node has no option ${name}. Did you mean ${closest(name, [...known.keys()])}? ` +
          "Its id, members, volume and timing are variables: 'quorate node --help' lists them.",
      );
    }
    if (value !== undefined && !isValid(value)) throw new StartError(`${name} must be ${what}.`);
  }
}
