import { Batcher } from '../batching/batcher.js';
import { SessionPool } from '../batching/session-pool.js';
import { Client } from '../client.js';
import { Tokens } from '../http/tokens.js';
import { CallOrder } from '../ordering/call-order.js';
import { ClusterRouter } from '../routing/cluster-router.js';
import { Nodes } from '../routing/nodes.js';
import { DirectNode, type OwnNode } from './direct-node.js';
import { DirectReads } from './direct-reads.js';

/** Like `connect` with one URL, so batches, sessions and retries are the same. */
export function connectDirect(own: OwnNode, timeoutMs?: number): Client {
  const settings = { tokens: new Tokens(undefined), discover: false };
  const nodes = new Nodes(
    [own.name],
    settings,
    (_url, cluster) => new DirectNode(own, settings, cluster),
  );
  const router = new ClusterRouter(nodes);
  const batches = new Batcher(router, new SessionPool(nodes), own.soon);
  const keys = new CallOrder(new DirectReads(own, batches), router);
  return new Client(nodes, router, keys, timeoutMs);
}
