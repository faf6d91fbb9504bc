import { connect } from '@quorate/client';
import { type LogPage, maxSessionTtlMs, type SessionOpened } from '@quorate/contract';
import { commitOf, eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it } from 'vitest';
import { batch, send } from './coordination-requests.js';

/** Without lists, each write of a batch has its own entry. */
const releases = [
  { release: '8e45652d', writesLists: false },
  { release: commitOf('0.2'), writesLists: true },
];
const ttlMs = 3_600_000;
const increment = (key: string) => ({ type: 'txn', then: [{ type: 'increment', key }] });

async function hasLists(node: NodeProcess): Promise<boolean> {
  const { entries } = await success<LogPage>(node.fetch('/log?limit=500'));
  return entries.some(({ text }) => text?.startsWith('batch: '));
}

it.for(releases)(
  'batched writes are applied once while a cluster of $release is upgraded node by node, and after a restart',
  { timeout: 1_200_000 },
  async ({ release, writesLists }) => {
    const older = await olderProgram(release);
    await using cluster = await Cluster.prepare(NodeProcess, 3);
    const { nodes } = cluster;
    const [n1, n2, n3] = nodes as [NodeProcess, NodeProcess, NodeProcess];
    const current = n1.program;
    for (const node of nodes) node.program = older;
    await Promise.all(nodes.map((node) => node.start()));
    await cluster.form(nodes);

    await using db = connect(
      nodes.map(({ url }) => url),
      { timeoutMs: 120_000 },
    );
    const counts = Array<number>(40).fill(0);
    let isEnding = false;
    const writers = Promise.all(
      counts.map(async (_, writer) => {
        for (let count = 1; !isEnding; count++) {
          await db.set(`load/${writer}`, String(count), writer % 2 === 0 ? { ttlMs } : {});
          counts[writer] = count;
        }
      }),
    );
    const continues = () => {
      const before = [...counts];
      const goesOn = () => counts.every((count, i) => count > before[i]! + 5);
      return Promise.race([writers, until('writes succeed', goesOn)]);
    };
    const restart = async (node: NodeProcess) => {
      await node.end('SIGKILL');
      node.program = current;
      await node.start();
      await eventually(() => success(node.fetch('/health/ready')));
      await continues();
    };

    await continues();
    await restart(n1);
    await restart(n2);
    await eventually(() => success(send(n1, 'POST /leadership/transfer?to=n1')));
    await continues();
    expect(await hasLists(n1)).toBe(writesLists);

    // The older program encodes these writes, and the new one gets their repeats.
    const { id } = await success<SessionOpened>(
      send(n1, `POST /sessions?ttlMs=${maxSessionTtlMs}`),
    );
    const repeated = [
      { type: 'set', key: 'a', value: '', ttlMs, ifNoneMatch: '*', session: { id, sequence: 1 } },
      { ...increment('b'), session: { id, sequence: 2 } },
      { ...increment('c'), idempotencyKey: 'once' },
    ];
    const first = await batch(n3, repeated);
    expect(first.filter((result) => 'error' in result)).toEqual([]);
    await restart(n3);
    await until('an entry has a list', () => hasLists(n1));
    expect(await batch(n2, repeated)).toEqual(first);

    // Each node applies the entries of both programs again, or loads a snapshot.
    await success(send(n2, 'POST /snapshot'));
    for (const node of nodes) await restart(node);
    isEnding = true;
    await writers;
    for (const node of nodes) {
      const gets = counts.map((_, writer) => ({ type: 'get', key: `load/${writer}` }));
      // The version shows that no write was lost or applied twice.
      expect(await batch(node, gets)).toMatchObject(
        counts.map((count) => ({ value: String(count), version: count })),
      );
    }
  },
);
