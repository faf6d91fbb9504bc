import { connect } from '@quorate/client';
import type { BatchRequest } from '@quorate/contract';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { faults } from '@quorate/test-kit/clusters/leader-faults';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Channel } from '../../../libs/client/dist/http/channel.js';
import { KnownNode } from '../../../libs/client/dist/routing/known-node.js';

const callers = 400;
const writesEach = 250;

test.each(['HTTP', 'a channel'])(
  'of 100,000 writes on %s through kills, pauses and partitions, none is lost or applied twice',
  async (way) => {
    const env = { ...quickElections, QUORATE_CHAOS: 'on', RAFT_SNAPSHOT_ENTRIES: '15000' };
    await using cluster = await Cluster.start(NodeProcess, 3, env);
    const urls = cluster.nodes.map(({ url }) => url);
    const db = connect(urls, { timeoutMs: 120_000, ...(way === 'HTTP' && { fetch }) });
    const requests = vi.spyOn(KnownNode.prototype, 'json');
    const onChannel = vi.spyOn(Channel.prototype, 'send');
    onTestFinished(() => void vi.restoreAllMocks());
    const writesIn = (calls: [{ json?: unknown }, ...unknown[]][]) =>
      calls.flatMap(([{ json }]) => (json as BatchRequest | undefined)?.operations ?? []).length;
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
      const underWay = until('writes are under way', () => keys[0]!.version > round * share);
      const [end] = await Promise.all([
        underWay.then(() => begin(leader, others)),
        writeUpTo((round + 1) * share - 5),
      ]);
      await Promise.all([end(), writeUpTo((round + 1) * share)]);
      const written = (round + 1) * share * callers;
      console.log(
        `${name}: ${written} writes, ${writesIn(requests.mock.calls) - written} sent again`,
      );
    }

    await cluster.settled();
    await db.close();
    const sent = writesIn(requests.mock.calls);
    expect(sent).toBeGreaterThan(callers * (writesEach + rounds.length / 2));
    expect(writesIn(onChannel.mock.calls) > sent / 2).toBe(way === 'a channel');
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
  },
);
