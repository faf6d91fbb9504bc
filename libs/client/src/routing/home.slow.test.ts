import { describe, expect, it, vi } from 'vitest';
import { connect } from '../connect.js';
import type { Lease } from '../coordination/lease.js';
import { later, pass } from '../test/coordination-helpers.js';
import { after, FakeCluster, refusal, systemError } from '../test/fake-cluster.js';
import { FakeConnections } from '../test/fake-connections.js';

const refused = () => systemError('ECONNREFUSED');

/** A client with a lease, whose channel to the leader n2 has carried a renewal. */
async function atHome({ urls = 'http://n1,http://n2,http://n3', knowsHello = true } = {}) {
  const cluster = new FakeCluster();
  const connections = Object.assign(new FakeConnections(cluster), { knowsHello });
  const db = connect(urls, { discover: false });
  const lease = (await after(7600, db.lease())) as Lease;
  expect(connections.open).toEqual(['n2']);
  cluster.received.length = connections.fetched.length = 0;
  const renewedAt = () => cluster.to('POST /leases/renew').map(({ node }) => node);
  const opened = () => cluster.to('GET /channel').map(({ node }) => node);
  return { cluster, connections, db, lease, renewedAt, opened };
}

describe('a client at rest', () => {
  it('sends nothing over HTTP, and has one channel except after its routine check', async () => {
    const { connections, db } = await atHome();
    let secondsWithTwo = 0;
    for (let second = 0; second < 120; second++) {
      await after(1000, second % 10 === 0 ? db.set('a', '1') : Promise.resolve());
      secondsWithTwo += connections.open.length - 1;
    }
    expect(connections.fetched).toEqual([]);
    expect(secondsWithTwo).toBeLessThanOrEqual(3 * 5);
  });

  it('finds a recovered cluster at another URL, while the old one still serves', async () => {
    const { cluster, renewedAt } = await atHome({ urls: 'http://n1,http://n2' });
    const recovered = { clusterId: 'next', commitIndex: 2e9, role: 'leader' };
    cluster.intercept = ({ node, route }) =>
      node === 'n1' && route === 'GET /hello' ? cluster.status(node, recovered) : undefined;
    await pass(58_000);
    expect(renewedAt().at(-1)).toBe('n1');
  });

  it('finds a recovered cluster within 10 s if its home cannot reach that member', async () => {
    const { cluster, connections, renewedAt } = await atHome();
    cluster.intercept = ({ node }) => (node === 'n1' ? refused() : undefined);
    await connections.push('n2', { unreachable: ['n1'] });
    await pass(3000);
    const recovered = { clusterId: 'next', commitIndex: 2e9, role: 'leader' };
    cluster.intercept = ({ node, route }) =>
      node === 'n1' && route === 'GET /hello' ? cluster.status(node, recovered) : undefined;
    await pass(10_000);
    expect(renewedAt().at(-1)).toBe('n1');
  });

  it('keeps the channel of a node that declines the hello, and polls its status', async () => {
    const { connections, db } = await atHome({ knowsHello: false });
    for (let i = 0; i < 2; i++) await after(2100, db.set('a', '1'));
    expect(connections.fetched).toEqual(['n2 GET /status', 'n2 GET /status']);
    expect(connections.channels).toHaveLength(1);
  });
});

describe('when the leader changes', () => {
  it('a client opens one channel to the new leader, and no call waits for it', async () => {
    const { cluster, connections, renewedAt, opened } = await atHome();
    Object.assign(cluster, { leader: 'n3', term: 2 });
    await connections.push('n2');
    await pass(5000);
    expect([renewedAt(), opened(), connections.open]).toEqual([['n2', 'n3'], ['n3'], ['n3']]);
    expect(connections.fetched).toEqual([]);
  });

  it('a client that cannot reach the new leader stays at its home', async () => {
    const { cluster, connections, renewedAt } = await atHome();
    Object.assign(cluster, { leader: 'n3', term: 2 });
    cluster.intercept = ({ node }) => (node === 'n3' ? 'silence' : undefined);
    await connections.push('n2');
    await pass(10_000);
    expect(renewedAt()).toEqual(Array(4).fill('n2'));
  });

  it('a late call is sent again, because its node may have forwarded it to the former leader', async () => {
    const { cluster, connections, db } = await atHome({ urls: 'http://n2' });
    cluster.answer('POST /batch', 'silence');
    const read = db.get('a');
    expect(await after(500, read)).toBe('open');
    cluster.term = 2;
    await connections.push('n2');
    expect(await after(100, read)).toBe('a');
  });
});

describe('when its home is leaving', () => {
  it('a client opens one channel to another node, and then closes the old one', async () => {
    const { connections, renewedAt, opened } = await atHome();
    await connections.push('n2', { isLeaving: true });
    await connections.push('n2', { isLeaving: true, role: 'follower' });
    await pass(10);
    expect(connections.open).toEqual(opened());
    await pass(2500);
    expect([renewedAt(), opened().length, connections.fetched]).toEqual([opened(), 1, []]);
  });

  it('a fleet spreads over the other nodes', async () => {
    const { connections } = await atHome();
    const clients = Array.from({ length: 20 }, () => connect('http://n1,http://n2,http://n3'));
    await after(7600, Promise.all(clients.map((db) => db.lease())));
    await connections.push('n2', { isLeaving: true });
    await pass(10);
    expect(new Set(connections.open)).toEqual(new Set(['n1', 'n3']));
  });

  it('calls use the old channel until the new one is open', async () => {
    const { cluster, connections, db } = await atHome();
    cluster.answer('GET /channel', 'silence');
    await connections.push('n2', { isLeaving: true });
    expect(await after(0, db.get('a'))).toBe('a');
    expect([cluster.to('POST /batch')[0]?.node, connections.fetched]).toEqual(['n2', []]);
  });

  it('a client with one URL opens a new channel there, as behind a load balancer', async () => {
    const { connections, opened } = await atHome({ urls: 'http://n2' });
    await connections.push('n2', { isLeaving: true });
    await pass(5000);
    expect([opened(), connections.open, connections.fetched]).toEqual([['n2'], ['n2'], []]);
  });
});

describe('when its home fails', () => {
  it.each([
    ['down', refused],
    ['silent', () => 'silence' as const],
  ])('a client keeps its lease, and asks only the nodes that it needs (%s)', async (_, reply) => {
    const { cluster, connections, lease, renewedAt } = await atHome();
    Object.assign(cluster, { leader: 'n1', term: 2 });
    cluster.intercept = ({ node }) => (node === 'n2' ? reply() : undefined);
    await pass(20_000);
    expect([lease.signal.aborted, renewedAt().at(-1)]).toEqual([false, 'n1']);
    expect(cluster.received.map(({ node }) => node)).not.toContain('n3');
    expect(connections.open).toEqual(['n1']);
  });

  it.each([
    [1500, 'n1'],
    [4000, 'n3'],
  ])(
    'a leader that takes %i ms to open a channel gets one connection, and %s the renewal',
    async (ms, first) => {
      const { cluster, connections, renewedAt, opened } = await atHome();
      Object.assign(cluster, { leader: 'n1', term: 2 });
      const upgrade = later(2500 + ms, new Response());
      cluster.intercept = ({ node, route }) => {
        if (node === 'n2') return refused();
        return node === 'n1' && route === 'GET /channel' ? upgrade : undefined;
      };
      await pass(12_000);
      expect([renewedAt().find((node) => node !== 'n2'), renewedAt().at(-1)]).toEqual([
        first,
        'n1',
      ]);
      expect(opened().filter((node) => node === 'n1')).toEqual(['n1']);
      expect(connections.fetched.filter((line) => !line.startsWith('n2'))).toEqual([]);
    },
  );

  it('a write reaches the next leader within 400 ms of a pause', async () => {
    const { cluster, db } = await atHome();
    Object.assign(cluster, { leader: 'n3', term: 2 });
    cluster.intercept = ({ node }) => (node === 'n2' ? 'silence' : undefined);
    expect(await after(400, db.set('a', '1'))).toMatchObject({ term: 2 });
  });

  it('a call is retried within 1.5 s if only the channel is silent', async () => {
    const { connections, db } = await atHome({ urls: 'http://n2' });
    connections.forget(0);
    expect(await after(1500, db.get('a'))).toBe('a');
  });

  it('each call leaves a silent channel, although its node soon responds on a new connection', async () => {
    const { connections, db } = await atHome();
    connections.forget(1);
    const reads: Promise<unknown>[] = [];
    for (let i = 0; i < 4; i++) {
      reads.push(db.get('a').then(() => db.get('a')));
      await pass(12);
    }
    expect(await after(2500, Promise.all(reads))).toEqual(Array(4).fill('a'));
  });

  it('a client sends each node about one request a second in a long outage', async () => {
    const { cluster, db } = await atHome();
    cluster.intercept = refused;
    const read = db.get('a', { timeoutMs: 60_000 });
    await after(20_000, read);
    cluster.received.length = 0;
    await pass(20_000);
    expect(cluster.received.length / 20 / 3).toBeLessThan(1.1);
    cluster.intercept = () => undefined;
    expect(await after(1400, read)).toBe('a');
  });

  it('the retries of a call that it refuses open no channel after another', async () => {
    const { cluster, db, opened } = await atHome({ urls: 'http://n2' });
    const overloaded = () => refusal(429, 'overloaded', { retryable: true });
    cluster.intercept = ({ route }) => (route === 'POST /batch' ? overloaded() : undefined);
    await after(900, db.set('a', '1'));
    expect(opened()).toEqual([]);
  });

  it('close() during the search leaves no timer', async () => {
    const { cluster, db, lease } = await atHome();
    await after(0, lease.revoke());
    cluster.intercept = () => 'silence';
    await after(500, db.get('a', { timeoutMs: 500 }));
    await after(100, db.close());
    expect(vi.getTimerCount()).toBe(0);
  });
});

it('a command that ends after its first call opens no channel', async () => {
  const cluster = new FakeCluster();
  const connections = new FakeConnections(cluster);
  const db = connect('http://n1,http://n2,http://n3');
  await after(
    1000,
    db.set('a', '1').then(() => db.close()),
  );
  expect(connections.channels).toEqual([]);
});
