import { checkOptions, plainOptions } from './arguments/check-options.js';
import { Batcher } from './batching/batcher.js';
import { SessionPool } from './batching/session-pool.js';
import { Client } from './client.js';
import { must } from './error.js';
import { Tokens } from './http/tokens.js';
import { isEncrypted, parseUrls } from './http/urls.js';
import { singleRequests } from './keys/single-requests.js';
import type { ConnectOptions, NodeOptions } from './options.js';
import { CallOrder } from './ordering/call-order.js';
import { ClusterRouter } from './routing/cluster-router.js';
import { nodeRouter } from './routing/router.js';
import { Nodes } from './routing/nodes.js';

/**
 * A client of a cluster. It finds the leader, batches calls and retries them. Nothing is sent before the first call.
 * @param urls of one or more nodes, as a list or separated by commas
 * @throws QuorateError `invalid-argument`
 */
export function connect(urls: string | readonly string[], options: ConnectOptions = {}): Client {
  checkOptions('connect', options);
  const nodes = nodesAt(urls, options);
  const router = new ClusterRouter(nodes);
  const keys = new CallOrder(new Batcher(router, new SessionPool(nodes)), router);
  return new Client(nodes, router, keys, options.timeoutMs);
}

/**
 * A client of exactly one node, for tools that inspect it. Each call is one request, which is never retried.
 * @throws QuorateError `invalid-argument`
 */
export function connectNode(url: string, options: NodeOptions = {}): Client {
  checkOptions('connectNode', options);
  const nodes = nodesAt(url, options);
  must(nodes.given.length === 1, 'connectNode takes one URL. Use connect for several.');
  const router = nodeRouter(nodes.best('first'));
  const keys = new CallOrder(singleRequests(router), router);
  return new Client(nodes, router, keys, options.timeoutMs);
}

function nodesAt(given: string | readonly string[], options: ConnectOptions): Nodes {
  const urls = parseUrls(given);
  const tokens = new Tokens(options.token);
  // The token is never sent over http once a URL has https.
  const isProtected = tokens.current !== '' && urls.some(isEncrypted);
  const settings = { ...plainOptions('connect', options), tokens };
  return new Nodes(isProtected ? urls.filter(isEncrypted) : urls, settings);
}
