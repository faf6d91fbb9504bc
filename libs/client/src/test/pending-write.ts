import { after, FakeCluster, type Received } from './fake-cluster.js';

export const written = { index: 1, term: 1 };

/** Such as `set a`. A transaction shows the operations of its first branch. */
function namesOf({ route, query, operations }: Received): string[] {
  const [key, prefix] = ['key', 'prefix'].map((name) => new URLSearchParams(query).get(name));
  if (route === 'GET /kv') return [key === null ? `list ${prefix}` : `get ${key}`];
  if (route === 'DELETE /kv') return [`clear ${prefix}`];
  if (route === 'DELETE /locks') return ['release'];
  return operations.map((one) =>
    one.type === 'txn'
      ? `(${one.then?.map(({ type, key }) => `${type} ${key}`).join() ?? ''})`
      : `${one.type} ${one.key}`,
  );
}

/** The requests for keys and the releases of locks, in their order. */
export const requests = ({ received }: FakeCluster) =>
  received.map((request) => namesOf(request).join(', ')).filter(Boolean);

/** Delays the response to the next request on a route, until the returned function is called. */
export function holdNext(cluster: FakeCluster, route: string, body: unknown): () => void {
  const { promise, resolve } = Promise.withResolvers<Response>();
  cluster.answer(route, promise);
  return () => resolve(Response.json(body));
}

/** A client whose write of a key gets no response until `respond` is called. */
export async function withPendingWrite(key = 'a') {
  const cluster = new FakeCluster();
  const db = cluster.connect('http://n2');
  const respond = holdNext(cluster, 'POST /batch', { results: [written] });
  await after(0, db.set(key, '1'));
  return { cluster, db, respond };
}
