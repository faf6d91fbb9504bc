import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { connect } from '../connect.js';
import type { Lease } from '../coordination/lease.js';
import { opcodes } from '../http/web-socket.js';
import { later, pass } from '../test/coordination-helpers.js';
import { after, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';
import { FakeConnections } from '../test/fake-connections.js';
import { collect, reset, Stream } from '../test/fake-stream.js';
import { Nodes } from './nodes.js';

const renewal = 'POST /leases/renew';
const probe = 'GET /status';
const overloaded = () => refusal(429, 'overloaded', { retryable: true });
const refused = () => systemError('ECONNREFUSED');

/** A client whose lease has just been renewed for the second time. */
async function withLease(ttlMs = 10_000) {
  const cluster = new FakeCluster();
  const db = cluster.connect();
  const lease = (await after(ttlMs / 2, db.lease({ ttlMs }))) as Lease;
  cluster.received.length = 0;
  return { cluster, db, lease };
}

async function withWatch(cluster = new FakeCluster(), db = cluster.connect()) {
  const stream = new Stream(new URLSearchParams());
  cluster.answer('GET /watch', stream.response);
  await collect(db.watch(''));
  await stream.send(reset(1));
  await pass(3000);
  cluster.received.length = 0;
  return { cluster, db, stream };
}

describe('a client that only renews a lease', () => {
  it('probes one other node about once a minute', async () => {
    const { cluster } = await withLease();
    await pass(105_000);
    expect(cluster.to(probe).map(({ node }) => node)).toEqual(['n1', 'n3']);
  });

  it('sends no probe beside a renewal that takes 1.5 s, because it would need another connection', async () => {
    const { cluster } = await withLease();
    let isRenewing = false;
    const isProbeBeside: boolean[] = [];
    cluster.intercept = (request) => {
      if (request.node !== cluster.leader) return undefined;
      if (request.route === probe) return void isProbeBeside.push(isRenewing);
      isRenewing = true;
      const response = Response.json(cluster.locks.answer(request));
      return later(1500, response).finally(() => (isRenewing = false));
    };
    cluster.configurationIndex++;
    await pass(130_000);
    expect(isProbeBeside).toEqual([false]);
  });

  it('probes its home when the term changes, and then moves to the new leader', async () => {
    const { cluster } = await withLease();
    Object.assign(cluster, { leader: 'n3', term: 2 });
    await pass(10_100);
    expect(cluster.to(renewal).map(({ node }) => node)).toEqual(['n2', 'n2', 'n3', 'n3']);
    expect(cluster.to(probe).map(({ node }) => node)).toEqual(['n2', 'n3']);
  });

  it('finds a recovered cluster within 10 s if its home cannot reach that member', async () => {
    const { cluster } = await withLease();
    const unreachable = ['n1'];
    const recovered = { clusterId: 'next', commitIndex: 2e9, role: 'leader' };
    cluster.intercept = (request) => {
      const { node, route } = request;
      return route === renewal
        ? Response.json(Object.assign(cluster.locks.answer(request), { unreachable }))
        : cluster.status(node, node === 'n1' ? recovered : { unreachable });
    };
    await pass(10_000);
    expect(cluster.to(renewal).at(-1)?.node).toBe('n1');
  });

  it('keeps its lease when all members are replaced within two renewals', async () => {
    const { cluster, lease } = await withLease();
    const members = ['n4', 'n5', 'n6'];
    Object.assign(cluster, { members: [...cluster.members, ...members], configurationIndex: 2 });
    await pass(2600);
    Object.assign(cluster, { members, configurationIndex: 3, leader: 'n5', term: 2 });
    cluster.intercept = ({ node }) => (members.includes(node) ? undefined : refused());
    await pass(30_000);
    expect(lease.signal.aborted).toBe(false);
  });

  it.each([
    ['overloaded', overloaded],
    ['down', refused],
    ['slow', () => 'silence' as const],
  ])('sends few requests to nodes that are %s, while the lease has time', async (state, reply) => {
    const { cluster } = await withLease();
    cluster.intercept = ({ route }) =>
      route === renewal || state === 'down' ? reply() : undefined;
    await pass(2500 + 2000);
    expect(cluster.to(renewal).length).toBeLessThanOrEqual(3 + 3);
    expect(cluster.to(probe).length).toBeLessThanOrEqual(3 * 3);
  });

  it('keeps its lease through an outage that ends 200 ms before the lease would', async () => {
    const { cluster, lease } = await withLease(8000);
    cluster.intercept = ({ route }) => (route === renewal ? overloaded() : undefined);
    await pass(7000);
    cluster.intercept = () => undefined;
    await pass(10_000);
    expect(lease.signal.aborted).toBe(false);
  });

  it.each(
    [1000, 2000, 4000, 10_000].flatMap((ttlMs) => [
      [ttlMs, 'killed'] as const,
      [ttlMs, 'silent'] as const,
    ]),
  )(
    'keeps a lease of %i ms if a %s leader is replaced after 70 percent of it',
    async (ttlMs, fault) => {
      const { cluster, lease } = await withLease(ttlMs);
      cluster.intercept = ({ node, route }) => {
        if (node === 'n2') return fault === 'killed' ? refused() : 'silence';
        const hasNoLeader = route === renewal && cluster.term === 1;
        return hasNoLeader ? refusal(503, 'no-leader', { retryable: true }) : undefined;
      };
      await pass(0.7 * ttlMs);
      Object.assign(cluster, { leader: 'n3', term: 2 });
      await pass(ttlMs);
      expect(lease.signal.aborted).toBe(false);
    },
  );

  it('leaves no timer when it closes during the pause before a retry', async () => {
    const { cluster, db } = await withLease();
    cluster.answer(renewal, overloaded());
    await pass(2600);
    await after(100, db.close());
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('a client that renews a lease on a channel', () => {
  async function withChannel(ttlMs: number, urls = 'http://n1,http://n2,http://n3') {
    const cluster = new FakeCluster();
    const connections = new FakeConnections(cluster);
    const db = connect(urls, { discover: false });
    const lease = (await after(2 * ttlMs + 100, db.lease({ ttlMs }))) as Lease;
    expect(connections.channels).toHaveLength(1);
    return { cluster, connections, lease };
  }

  it.each([
    [10_000, 3, 'http://n1,http://n2,http://n3'],
    [10_000, 3, 'http://n2'],
    [8000, 2, 'http://n2'],
  ])(
    'keeps a lease of %i ms if a NAT forgets the channel and %i idle connections to %s',
    async (ttlMs, idle, urls) => {
      const { connections, lease } = await withChannel(ttlMs, urls);
      connections.forget(idle);
      await pass(2 * ttlMs);
      expect(lease.signal.aborted).toBe(false);
    },
  );

  it('ends the channel to a former leader with a Close frame within a minute', async () => {
    const { cluster, connections } = await withChannel(10_000);
    Object.assign(cluster, { leader: 'n3', term: 2 });
    await pass(60_000);
    expect(connections.channels[0]?.lastOpcode).toBe(opcodes.close);
  });

  it('keeps a channel that responds, although a proxy refuses the status', async () => {
    const { cluster, connections } = await withChannel(10_000, 'http://n2');
    const channel = connections.channels[0]!;
    channel.renewals = 0;
    cluster.intercept = ({ route }) => (route === probe ? refused() : undefined);
    await pass(25_000);
    expect(channel.renewals).toBe(10);
  });
});

it("a user's call is retried without the pace of the client's renewals", async () => {
  const { cluster, db } = await withLease();
  cluster.answer('GET /kv', overloaded(), overloaded());
  expect(await after(50, db.get('a'))).toBe('a');
});

it('a client of the node in its own process retries a renewal without a pace', async () => {
  const { cluster } = await withLease();
  const isRemote = vi.spyOn(Nodes.prototype, 'isRemote', 'get').mockReturnValue(false);
  onTestFinished(() => isRemote.mockRestore());
  cluster.answer(renewal, overloaded(), overloaded());
  await pass(2550);
  expect(cluster.to(renewal)).toHaveLength(3);
});

describe.each([
  ['lease', withLease],
  ['watch', withWatch],
])('a client with a %s', (_, setUp) => {
  it('cancels a slow probe only when it closes', async () => {
    const { cluster, db } = await setUp();
    cluster.answer(probe, 'silence');
    await after(1000, db.get('a'));
    const { signal } = cluster.to(probe)[0]!.init;
    expect(signal?.aborted).toBe(false);
    await after(100, db.close());
    expect(signal?.aborted).toBe(true);
  });
});

it('a client leaves no timer beside a silent follower when its last lease has ended', async () => {
  const { cluster, lease } = await withLease();
  cluster.intercept = ({ node }) => (node === 'n3' ? 'silence' : undefined);
  await after(100, lease.revoke());
  expect(vi.getTimerCount()).toBe(0);
});

describe('a watch whose nodes are all down', () => {
  it('probes them at most every 300 ms', async () => {
    const { cluster, stream } = await withWatch();
    cluster.intercept = refused;
    stream.end();
    await pass(3000);
    expect(cluster.to(probe).length).toBeLessThanOrEqual(3 * 10);
    expect(cluster.to('GET /watch').length).toBeLessThanOrEqual(3 + 10);
  });

  it.each([50, 1000, 2000, 2100, 2200, 2300])(
    'resumes within 550 ms when one returns after %i ms',
    async (ms) => {
      const { cluster, stream } = await withWatch();
      cluster.intercept = refused;
      stream.end();
      await pass(ms);
      const next = new Stream(new URLSearchParams());
      cluster.intercept = ({ node, route }) => {
        if (node !== 'n3') return refused();
        return route === probe ? later(10, cluster.status(node)) : next.response;
      };
      await pass(550);
      expect(next.response.body?.locked).toBe(true);
    },
  );
});

it('a watch that reconnects to a silent leader moves to another node within 750 ms', async () => {
  const { cluster, stream } = await withWatch();
  const next = new Stream(new URLSearchParams());
  Object.assign(cluster, { leader: 'n3', term: 2 });
  cluster.intercept = ({ node, route }) => {
    if (node === 'n2') return 'silence';
    return route === probe ? undefined : next.response;
  };
  stream.end();
  await pass(750);
  expect(cluster.to('GET /watch').map(({ node }) => node === 'n2')).toEqual([true, false]);
  expect(next.response.body?.locked).toBe(true);
});

it('a watch discovers new members when it reconnects 15 s after the last renewal', async () => {
  const { cluster, db, lease } = await withLease();
  await after(12_000, lease.revoke());
  const { stream } = await withWatch(cluster, db);
  const [second, third] = [new Stream(new URLSearchParams()), new Stream(new URLSearchParams())];
  Object.assign(cluster, { members: [...cluster.members, 'n4'], configurationIndex: 2 });
  cluster.answer('GET /watch', second.response);
  stream.end();
  await pass(3000);

  Object.assign(cluster, { members: ['n4'], configurationIndex: 3, leader: 'n4', term: 2 });
  cluster.intercept = ({ node, route }) => {
    if (node !== 'n4') return refused();
    return route === probe ? undefined : third.response;
  };
  second.end();
  await pass(3000);
  expect(third.response.body?.locked).toBe(true);
});
