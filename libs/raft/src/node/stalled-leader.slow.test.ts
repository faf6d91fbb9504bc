import { connect, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { decodeHello } from '../transport/handshake.js';
import { tcpTransport } from '../transport/tcp-transport.js';
import { payloadsOf, serve } from '../transport/test/wire.js';
import {
  eventsOf,
  failoverElections,
  hasApplied,
  TestCluster,
  type TestNode,
  until,
  word,
} from './test/cluster.js';

/** Forwards the bytes that n1 sends on one connection. */
type Link = (chunk: Buffer, to: Socket) => Promise<void> | void;

/** Opens a node whose peers reach it through a proxy. */
async function behindProxy(
  cluster: TestCluster,
  id: string,
  newLink: () => Link,
): Promise<TestNode> {
  let port = 0;
  const advertise = await serve((from) => {
    const to = connect(port, '127.0.0.1').on('error', () => undefined);
    to.on('close', () => from.destroy()).pipe(from);
    const link = newLink();
    const forward = async () => {
      let dialer: string | undefined;
      for await (const chunk of from as AsyncIterable<Buffer>) {
        dialer ??= decodeHello(payloadsOf(chunk)[0]!).from.nodeId;
        if (dialer === 'n1') await link(chunk, to);
        else to.write(chunk);
      }
    };
    void forward()
      .catch(() => undefined)
      .finally(() => to.destroy());
  });
  const transport = tcpTransport({ listen: { host: '127.0.0.1', port: 0 }, limits });
  const listen = transport.listen.bind(transport);
  transport.listen = async (handler) => {
    port = Number((await listen(handler)).split(':')[1]);
    return advertise;
  };
  return cluster.open(id, { transport });
}

const limits = { keepAliveMs: 200 };

async function form(cluster: TestCluster, newLink: () => Link) {
  const n1 = await behindProxy(cluster, 'n1', newLink);
  await n1.node.bootstrap();
  const n2 = await cluster.join(await behindProxy(cluster, 'n2', newLink), n1);
  const n3 = await cluster.join(await behindProxy(cluster, 'n3', newLink), n1);
  return { n1, n2, n3 };
}

const large = word('x'.repeat(100_000));

test('writes resume under a new leader when the links of the leader lose large packets', async () => {
  await using cluster = new TestCluster(failoverElections);
  const { n1, n2, n3 } = await form(cluster, () => {
    let isBlocked = false;
    return (chunk, to) => {
      // TCP delivers nothing after a segment that never arrives.
      isBlocked ||= chunk.length > 10_000;
      if (!isBlocked) to.write(chunk);
    };
  });
  void n1.node.propose(large, { forward: false }).catch(() => undefined);

  const leader = await cluster.leaderOf(n2, n3);
  const { index } = await leader.node.propose(large, { timeoutMs: 30_000 });
  await Promise.all([n2, n3].map((node) => until(node, hasApplied(index))));
  expect(eventsOf(n1, 'replication-stalled')).toMatchObject([{ peers: ['n2', 'n3'] }]);
});

test('a leader stays while an entry takes several election timeouts to arrive', async () => {
  await using cluster = new TestCluster(failoverElections);
  const { n1 } = await form(cluster, () => async (chunk, to) => {
    for (let at = 0; at < chunk.length; at += 1000) {
      // The rate of the link.
      if (at > 0) await sleep(50);
      to.write(chunk.subarray(at, at + 1000));
    }
  });
  const { term } = n1.node.status;
  expect(await n1.node.propose(large, { timeoutMs: 50_000 })).toMatchObject({ term });
  expect(eventsOf(n1, 'replication-stalled')).toEqual([]);
});
