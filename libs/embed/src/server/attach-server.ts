import { nodeKinds } from '@quorate/contract';
import { RaftNode, type Transport } from '@quorate/raft';
import { FaultyTransport, faultyTransport, messageOf, parseAddress } from '@quorate/raft/internals';
import { tlsSourceOf } from '@quorate/settings';
import { checkServeOptions } from '../checked-options.js';
import { ownUrl, type ServerConfig } from '../config/server-config.js';
import { Log, toLogger } from '../log/log.js';
import { cannotListen, findListenError } from '../node/failures.js';
import type { RunningServer, ServeOptions, Server } from '../options.js';
import { starting, StartError } from '../start-error.js';
import { Certificates } from '../tls/certificate.js';
import { customNode } from './custom-node.js';
import type { StartingNode } from './served-node.js';
import { readServerConfig, readServerVariables } from './server-variables.js';

/** A node has at most one server, because it has one URL and one tap for the trace. */
const served = new WeakSet<RaftNode<unknown>>();

/**
 * The transport for a node that will get a server. With `QUORATE_CHAOS=on`, it can inject faults.
 * @throws StartError
 */
export function servedTransport(transport: Transport, options: ServeOptions): Transport {
  const { values } = starting(() => readServerVariables(options));
  return values.QUORATE_CHAOS ? faultyTransport(transport) : transport;
}

/**
 * Starts the server of an open node that runs its application's state machine. The server closes
 * with the node, but never closes the node.
 * @param unreadiness why the application cannot serve requests
 * @throws StartError; the node then runs as before
 */
export async function attachServer(
  node: RaftNode<unknown>,
  server: Server,
  options: ServeOptions,
  unreadiness = () => node.unreadiness,
): Promise<RunningServer> {
  checkServeOptions(options);
  checkNode(node);
  const { id, address } = node.status;
  const config = starting(() => readServerConfig(id, parseAddress(address)?.host, options));
  const log = new Log(toLogger(options.logger));
  for (const warning of config.warnings) log.warn(warning);
  const url = ownUrl(config);
  const end = new AbortController();
  served.add(node);
  end.signal.addEventListener('abort', () => {
    served.delete(node);
    node.internals.announce({ quorateUrl: null });
  });
  // This comes before any await, so that a restart does not remove and add the same attributes.
  const recorded = node.status.configuration.members.find((member) => member.id === id);
  const isRecorded = recorded?.attributes.quorateUrl === url;
  node.internals.announce({ quorateKind: nodeKinds.custom, quorateUrl: isRecorded ? url : null });
  const listening = await listen(
    node,
    server,
    { config, log, ended: end.signal },
    unreadiness,
  ).catch((cause: unknown) => {
    end.abort();
    const failure = findListenError(cause);
    const message = failure ? cannotListen(failure, 'HTTP', config.http.host) : messageOf(cause);
    throw new StartError(message, { cause });
  });
  node.internals.announce({ quorateUrl: url });
  log.info(`listening: HTTP ${url}`);
  let closing: Promise<void> | undefined;
  const close = () => {
    end.abort();
    return (closing ??= listening.close());
  };
  untilClosed(node, end.signal)
    .then(close)
    .catch((error: unknown) => log.failure('the server could not close', error));
  return { close };
}

function checkNode(node: RaftNode<unknown>): void {
  if (!(node instanceof RaftNode)) {
    throw new StartError('serveNode takes an open node: the result of await RaftNode.open(…).');
  }
  const { attributes = {} } = node.internals.options;
  if (served.has(node)) throw new StartError(`${node.status.id} already has a server.`);
  if (node.internals.closing.aborted) throw new StartError(`${node.status.id} is closed.`);
  if ('quorateKind' in attributes || 'quorateUrl' in attributes) {
    throw new StartError(
      'The server needs the attributes quorateKind and quorateUrl, but the node has one of them. If the node is from embed, pass server: serve() to embed instead.',
    );
  }
}

async function listen(
  node: RaftNode<unknown>,
  server: Server,
  { config, log, ended }: { config: ServerConfig; log: Log; ended: AbortSignal },
  unreadiness: () => string | null,
): Promise<RunningServer> {
  const { transport } = node.internals.options;
  const faulty = transport instanceof FaultyTransport ? transport : null;
  if (config.chaos && faulty === null) {
    throw new Error(
      'QUORATE_CHAOS=on needs RaftModule, which prepares the transport before the node opens. Remove the variable, or open the node with RaftModule.forRoot({ server: serve() }).',
    );
  }
  const source = tlsSourceOf(faulty?.transport ?? transport);
  const certificates = new Certificates({ ...config, ...source }, log, ended);
  if (source) certificates.peers?.onRenewal(source.renew);
  const context = { config, log, ended, certificates };
  const open = Promise.resolve(customNode(node, context, faulty?.faults ?? null, unreadiness));
  // The public type of a server hides what it gets.
  return (server as Server<StartingNode>).start({ ...context, open: () => open });
}

/** This leaves a rejection of `node.closed` unhandled, because it must reach the application. */
async function untilClosed(node: RaftNode<unknown>, signal: AbortSignal): Promise<void> {
  const events = node.events({ signal });
  while ((await events.next()).done !== true);
}
