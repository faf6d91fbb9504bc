import { nodeKinds } from '@quorate/contract';
import { RaftNode, type RaftNodeOptions, type Transport } from '@quorate/raft';
import { faultyTransport, messageOf, parseAddress } from '@quorate/raft/internals';
import {
  ownUrl,
  readServedVariables,
  servedConfigOf,
  type ServerConfig,
  sourceOf,
} from '@quorate/settings';
import { checkServeOptions } from '../checked-options.js';
import { Log, toLogger } from '../log/log.js';
import { cannotListen, findListenError } from '../node/failures.js';
import { checkOwnName } from '../node/own-name.js';
import type { RunningServer, ServeOptions, Server } from '../options.js';
import { starting, StartError } from '../start-error.js';
import { Certificates } from '../tls/certificate.js';
import { customNode } from './custom-node.js';
import type { ServedNode, StartingNode } from './served-node.js';

/** A node has at most one server, because it has one URL and one tap for the trace. */
const served = new WeakSet<RaftNode<unknown>>();

/** A node with its application's state machine, which may not be open yet. */
interface Machine extends Pick<RaftNodeOptions<unknown>, 'id' | 'transport'> {
  /** The node's peer address, if it is known before the node opens. */
  readonly address?: string | undefined;
  readonly isOpen?: boolean;
  /** Every call returns the same node. A node that is not open yet must use this transport. */
  readonly open: (transport: Transport) => Promise<RaftNode<unknown>>;
  /** Why the application cannot serve requests. */
  readonly unreadiness: () => string | null;
}

/** `hostMachine` for a node that is open. @throws StartError; the node then runs as before */
export async function attachServer(
  node: RaftNode<unknown>,
  server: Server,
  options: ServeOptions,
): Promise<RunningServer> {
  if (!(node instanceof RaftNode)) {
    throw new StartError('serveNode takes an open node: the result of await RaftNode.open(…).');
  }
  const { id, address } = node.status;
  if (served.has(node)) throw new StartError(`${id} already has a server.`);
  if (node.internals.closing.aborted) throw new StartError(`${id} is closed.`);
  const { transport } = node.internals.options;
  const open = () => Promise.resolve(node);
  const unreadiness = () => node.unreadiness;
  served.add(node);
  try {
    const hosted = await hostMachine(
      { id, address, transport, open, unreadiness, isOpen: true },
      server,
      options,
    );
    return { close: () => hosted.close().finally(() => served.delete(node)) };
  } catch (error) {
    served.delete(node);
    throw error;
  }
}

/**
 * Opens and watches a node as `startNode` does, but without the store. The server responds to
 * probes while the node opens. It closes with the node, but never closes the node.
 * @throws the errors of `open`; StartError
 */
export async function hostMachine(
  machine: Machine,
  server: Server | undefined,
  options: ServeOptions,
): Promise<RunningServer> {
  checkServeOptions(options);
  const { id } = machine;
  const source = sourceOf(machine.transport);
  const variables = server && starting(() => readServedVariables(options.variables));
  const injectsFaults = variables?.values.QUORATE_CHAOS === true;
  if (injectsFaults && machine.isOpen) {
    throw new StartError(
      'QUORATE_CHAOS=on needs RaftModule, which prepares the transport before the node opens. Remove the variable, or open the node with RaftModule.forRoot({ server: serve() }).',
    );
  }
  const faulty = injectsFaults ? faultyTransport(machine.transport) : null;
  const openNode = () => machine.open(faulty ?? machine.transport);
  let config: ServerConfig | undefined;
  if (variables !== undefined) {
    // The server's default host is that of the peer address. Only an open node always knows it.
    const known = source?.config.raft.address ?? machine.address;
    const host = parseAddress(known ?? (await openNode()).status.address)?.host;
    config = starting(() => servedConfigOf(id, host, variables));
  }
  const log = new Log(toLogger(options.logger));
  for (const warning of config?.warnings ?? []) {
    // `fromEnvironment` may have read the same environment, and warned of its unknown names.
    if (!source?.config.warnings.includes(warning)) log.warn(warning);
  }
  const url = config ? ownUrl(config) : null;
  const [end, detach] = [new AbortController(), new AbortController()];
  const ended = end.signal;
  let opening: Promise<ServedNode> | undefined;
  let listening: RunningServer | undefined;
  try {
    const certificates = new Certificates({ ...source?.config, ...config, id }, log, ended);
    if (source?.renew) certificates.peers?.onRenewal(source.renew);
    const listed = source?.config.initialMembers ?? [];
    const context = { log, certificates, listed, url, detached: detach.signal };
    const open = () =>
      (opening ??= openNode().then((node) => {
        if (url !== null) announceServer(node, url, ended);
        return customNode(node, context, faulty?.faults ?? null, machine.unreadiness);
      }));
    // The public type of a server hides what it gets.
    listening =
      config &&
      (await (server as Server<StartingNode>).start({ config, log, ended, certificates, open }));
    await open();
  } catch (cause) {
    detach.abort();
    end.abort();
    // A node that did not open keeps its own error.
    await opening;
    const failure = findListenError(cause);
    const message =
      config && failure ? cannotListen(failure, 'HTTP', config.http.host) : messageOf(cause);
    throw new StartError(message, { cause });
  }
  const node = await openNode();
  if (url !== null) {
    node.internals.announce({ quorateUrl: url });
    log.info(`listening: HTTP ${url}`);
  }
  checkOwnName(source?.config, config?.http, { log, ended });
  let closing: Promise<void> | undefined;
  const close = async () => {
    end.abort();
    await (closing ??= listening?.close());
  };
  untilClosed(node, ended)
    .then(close)
    .catch((error: unknown) => log.failure('the server could not close', error));
  return { close: () => close().finally(() => detach.abort()) };
}

/**
 * Call this as soon as the node is open, so that a restart does not remove and add the same
 * attributes.
 */
function announceServer(
  { status, internals }: RaftNode<unknown>,
  url: string,
  ended: AbortSignal,
): void {
  const { attributes = {} } = internals.options;
  if ('quorateKind' in attributes || 'quorateUrl' in attributes) {
    throw new StartError(
      'The server needs the attributes quorateKind and quorateUrl, but the node has one of them. If the node is from embed, pass server: serve() to embed instead.',
    );
  }
  const recorded = status.configuration.members.find(({ id }) => id === status.id);
  const isRecorded = recorded?.attributes.quorateUrl === url;
  internals.announce({ quorateKind: nodeKinds.custom, quorateUrl: isRecorded ? url : null });
  ended.addEventListener('abort', () => internals.announce({ quorateUrl: null }));
}

/** This leaves a rejection of `node.closed` unhandled, because it must reach the application. */
async function untilClosed(node: RaftNode<unknown>, signal: AbortSignal): Promise<void> {
  const events = node.events({ signal });
  while ((await events.next()).done !== true);
}
