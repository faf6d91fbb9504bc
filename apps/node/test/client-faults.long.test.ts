import { connect, connectNode } from '@quorate/client';
import { BatchRequest, Fault } from '@quorate/contract';
import { expect, test } from 'vitest';
import { quickElections } from './cluster-node.js';
import { Cluster } from './cluster.js';
import { NodeProcess } from './node-process.js';
import { until } from './until.js';

const callers = 400;
const writesEach = 250;

/** Begins a fault, and returns the function that ends it. */
type Begin = (node: NodeProcess, others: readonly NodeProcess[]) => Promise<() => unknown>;

const cut =
  (direction: 'both' | 'in'): Begin =>
  async (node, others) => {
    for (const { id: peer } of others) {
      const json = { peer, direction, effect: { type: 'cut' }, owner: 'test', ttlMs: 600_000 };
      await connectNode(node.url).request({ method: 'POST', path: '/faults', json }, Fault);
    }
    return () => node.fetch('/faults', { method: 'DELETE' });
  };

const faults: Readonly<Record<string, Begin>> = {
  'kill the leader': async (node) => {
    await node.stop();
    return () => node.start();
  },
  // When it resumes, it still has requests that the client has long since sent to another node.
  'pause the leader': (node) => {
    node.signal('SIGSTOP');
    return Promise.resolve(() => node.signal('SIGCONT'));
  },
  'cut the leader off': cut('both'),
  // The followers store its entries and later commit them, but it cannot answer the client.
  'drop all messages to the leader': cut('in'),
  'kill all nodes': async (node, others) => {
    await Promise.all([node, ...others].map((each) => each.stop()));
    await Promise.all(others.map((each) => each.start()));
    return () => node.start();
  },
};

test('of 100,000 writes through kills, pauses and partitions, none is lost or applied twice', async () => {
  const env = { ...quickElections, QUORATE_CHAOS: 'on', RAFT_SNAPSHOT_ENTRIES: '15000' };
  await using cluster = await Cluster.start(NodeProcess, 3, env);
  let sent = 0;
  const db = connect(
    cluster.nodes.map(({ url }) => url),
    {
      timeoutMs: 120_000,
      fetch: (url, init) => {
        if (url.endsWith('/batch')) {
          sent += BatchRequest.parse(JSON.parse(init.body as string)).operations.length;
        }
        return fetch(url, init);
      },
    },
  );
  const keys = Array.from({ length: callers }, (_, i) => ({
    key: `key/${1000 + i}`,
    version: 0,
    index: 0,
  }));
  const rounds = [...Object.entries(faults), ...Object.entries(faults)];
  const share = writesEach / rounds.length;

  /** Each caller writes its own key up to this version. Every fourth one uses a condition. */
  const writeUpTo = (version: number) =>
    Promise.all(
      keys.map(async (own, i) => {
        while (own.version < version) {
          const condition = i % 4 === 0 && own.version > 0 ? { ifIndex: own.index } : {};
          own.index = (await db.set(own.key, String(own.version + 1), condition)).index;
          own.version++;
        }
      }),
    );

  for (const [round, [name, begin]] of rounds.entries()) {
    const leader = await cluster.settled();
    const others = cluster.nodes.filter((node) => node !== leader);
    const underWay = until('writes are under way', () => keys[0]!.version > round * share || null);
    const [end] = await Promise.all([
      underWay.then(() => begin(leader, others)),
      writeUpTo((round + 1) * share - 5),
    ]);
    await Promise.all([end(), writeUpTo((round + 1) * share)]);
    const written = (round + 1) * share * callers;
    console.log(`${name}: ${written} writes, ${sent - written} sent again`);
  }

  await cluster.settled();
  await db.close();
  expect(sent).toBeGreaterThan(callers * (writesEach + rounds.length / 2));
  for (const { url } of cluster.nodes) {
    const stored = [];
    for await (const entry of connect(url, { discover: false }).list('key/')) stored.push(entry);
    expect(stored).toMatchObject(
      keys.map(({ key, index }) => ({
        key,
        index,
        version: writesEach,
        value: String(writesEach),
      })),
    );
  }
});
