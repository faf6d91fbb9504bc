import { describe, expect, it } from 'vitest';
import { connectNode } from '../connect.js';
import { after, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';

const ofProxy = (status: number) => new Response('<html>', { status });

/** A new client of one URL. The status probes never reach a node, so only the call's own attempts can. */
function behindBalancer(respond: FakeCluster['intercept']) {
  const cluster = new FakeCluster();
  cluster.intercept = (request) =>
    request.route === 'GET /status' ? ofProxy(502) : respond(request);
  return { cluster, db: cluster.connect('http://n1', { discover: false }) };
}

describe('a first call behind a load balancer', () => {
  it.each([502, 503, 504])("is retried after the proxy's %i", async (status) => {
    const failures = [status, status, status].map(ofProxy);
    const { db } = behindBalancer(() => failures.shift());
    expect(await after(100, db.get('a'))).toBe('a');
  });

  it('retries a write with the same session and sequence number', async () => {
    const failures = [ofProxy(502)];
    const { cluster, db } = behindBalancer(({ route }) =>
      route === 'POST /batch' ? failures.shift() : undefined,
    );
    expect(await after(100, db.set('a', '1'))).toMatchObject({ index: 1 });
    const [first, second] = cluster.to('POST /batch');
    expect(second?.operations).toEqual(first?.operations);
  });

  it.each([
    ['POST /sessions', 'not-applied'],
    ['POST /batch', 'unknown'],
  ])('fails after six retries of %s, with the outcome %s', async (failing, outcome) => {
    const { cluster, db } = behindBalancer(({ route }) =>
      route === failing ? ofProxy(502) : undefined,
    );
    const error = { code: 'not-a-node', status: 502, outcome };
    expect(await after(1000, db.set('a', '1'))).toMatchObject(error);
    expect(cluster.to(failing)).toHaveLength(7);
  });

  it.each([110, 230, 995, 3000])(
    'starts no retry after one second if each response takes %i ms',
    async (responseMs) => {
      const sentAt: number[] = [];
      const { db } = behindBalancer(() => {
        sentAt.push(performance.now());
        return new Promise((resolve) => setTimeout(() => resolve(ofProxy(504)), responseMs));
      });
      expect(await after(1000 + responseMs, db.get('a'))).toMatchObject({ status: 504 });
      expect(sentAt.at(-1)! - sentAt[0]!).toBeLessThan(1000);
    },
  );

  it('advises a check of the proxy if no attempt reaches a node', async () => {
    const { db } = behindBalancer(() => ofProxy(503));
    expect(String(await after(1000, db.get('a')))).toContain('check that it can reach the nodes');
  });

  it('is not retried if it could be applied twice', async () => {
    const { cluster, db } = behindBalancer(() => ofProxy(502));
    const error = { code: 'not-a-node', outcome: 'unknown' };
    expect(await after(100, db.removePrefix('a'))).toMatchObject(error);
    expect(cluster.to('DELETE /kv')).toHaveLength(1);
  });

  it.each([
    ['a refused connection', () => systemError('ECONNREFUSED')],
    ["the dashboard's 502 for one node", () => refusal(502, 'unreachable', { retryable: true })],
    ...[404, 501, 505].map((status) => [`a proxy's ${status}`, () => ofProxy(status)] as const),
  ] as const)('fails immediately after %s', async (_, respond) => {
    expect(await after(0, behindBalancer(respond).db.get('a'))).toBeInstanceOf(Error);
  });

  it('is not retried by connectNode', async () => {
    const { fetch } = behindBalancer(() => ofProxy(502)).cluster;
    const db = connectNode('http://n1', { fetch });
    expect(await after(0, db.get('a'))).toMatchObject({ status: 502 });
  });
});
