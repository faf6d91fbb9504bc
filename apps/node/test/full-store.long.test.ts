import { rm } from 'node:fs/promises';
import { type KeySearch, type PrefixRemoved, sizeText } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { likeContainer, withMemoryLimit } from '@quorate/test-kit/clusters/memory-limit';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it } from 'vitest';
import { send } from './coordination-requests.js';

const MIB = 2 ** 20;
const memory = 512 * MIB;

interface Filling {
  readonly name: string;
  readonly valueBytes: number;
  readonly ttlMs?: number;
}

const fillings: readonly Filling[] = [
  { name: 'tiny', valueBytes: 1 },
  { name: 'medium', valueBytes: 1000 },
  { name: 'large', valueBytes: MIB },
  { name: 'expiring', valueBytes: 1, ttlMs: 86_400_000 },
];

let nextKey = 0;

/** Writes new keys, and returns the status of the answer. */
async function write(node: NodeProcess, { name, valueBytes, ttlMs }: Filling): Promise<number> {
  const value = 'x'.repeat(valueBytes);
  const set = () => ({ type: 'set', key: `${name}/${nextKey++}`, value, ttlMs });
  const answer = await (valueBytes === MIB
    ? send(node, `PUT /kv/${set().key}`, value)
    : send(node, 'POST /txn', { then: Array.from({ length: 100 }, set) }));
  await answer.arrayBuffer();
  return answer.status;
}

/** The writers go on for a while after the first refusal, as real clients do. */
async function fill(node: NodeProcess, filling: Filling): Promise<void> {
  let refusals = 0;
  const writer = async () => {
    while (refusals < 100) {
      const status = await write(node, filling);
      expect([200, 429, 503, 504, 507]).toContain(status);
      if (status === 507) refusals++;
    }
  };
  await Promise.all(Array.from({ length: 32 }, writer));
}

/** A full store still takes these, so they pass through all buffers of the nodes, several times their memory in all. */
async function overwrite(node: NodeProcess, prefix: string): Promise<void> {
  const { items } = await success<KeySearch>(node.fetch(`/kv?contains=${prefix}&limit=12`));
  const value = 'y'.repeat(MIB);
  const writer = async (key: string) => {
    for (let i = 0; i < 100; i++) {
      await eventually(() => success(send(node, `PUT /kv/${key}`, value)));
    }
  };
  await Promise.all(items.map(({ key }) => writer(key)));
}

it('three nodes with 512 MiB refuse writes when full, restart, take members back, and accept writes after a removal', async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 3);
  const { nodes } = cluster;
  for (const node of nodes) node.launcher = withMemoryLimit(memory) ?? [];
  const hasCgroups = nodes.every(({ launcher }) => launcher.length > 0);
  console.info(hasCgroups ? 'each node has a cgroup' : 'no cgroups: only the peaks are checked');
  const env = {
    RAFT_INITIAL_MEMBERS: nodes.map(({ id, raftPort }) => `${id}=127.0.0.1:${raftPort}`).join(),
    RAFT_TRAILING_ENTRIES: '100',
    ...(!hasCgroups && likeContainer),
  };
  const start = async (...started: readonly NodeProcess[]) => {
    await Promise.all(started.map((node) => node.start(env)));
    for (const node of nodes) {
      await eventually(() => success(node.fetch('/health/ready')), { withinMs: 300_000 });
    }
    return cluster.settled();
  };
  const expectAllHold = async (keys: number, step: string) => {
    for (const node of nodes) {
      await until(`${node.id} has all keys`, async () => (await node.status()).keys === keys);
    }
    const peaks = await Promise.all(nodes.map((node) => node.residentBytes('VmHWM')));
    console.info(`${step}: ${keys} keys, peaks of ${peaks.map(sizeText).join(', ')}`);
    expect(Math.max(...peaks)).toBeLessThan(memory);
  };

  let leader = await start(...nodes);
  for (const filling of fillings) {
    await fill(leader, filling);
    const { keys, quota } = await leader.status();
    expect(quota?.limitBytes).toBe(64 * MIB);
    expect(quota?.usedBytes).toBeGreaterThan(62 * MIB);
    if (filling.valueBytes === MIB) await overwrite(leader, `${filling.name}/`);
    await expectAllHold(keys, `${filling.name}, filled`);

    await Promise.all(nodes.map((node) => node.stop()));
    leader = await start(...nodes);
    const [emptied, lagging] = nodes.filter((node) => node !== leader) as [
      NodeProcess,
      NodeProcess,
    ];
    await emptied.stop();
    await rm(emptied.volumeDir, { recursive: true });
    leader = await start(emptied);

    // This member holds its own store and that of the snapshot at the same time.
    await lagging.stop();
    for (let i = 0; i < 150; i++) await success(send(leader, 'DELETE /kv/none'));
    await success(send(leader, 'POST /snapshot'));
    leader = await start(lagging);
    expect(lagging.output).toContain('snapshot installed');
    await expectAllHold(keys, `${filling.name}, restarted`);
    for (const node of nodes) {
      expect(await write(node, filling)).toBe(507);
      expect((await node.status()).quota).toEqual(quota);
    }

    const remove = () => success<PrefixRemoved>(send(leader, `DELETE /kv?prefix=${filling.name}/`));
    await remove();
    expect(await write(emptied, filling)).toBe(200);
    while ((await remove()).more);
    expect((await leader.status()).quota?.usedBytes).toBe(0);
  }
}, 1_800_000);

it.each(fillings)(
  'a node with 512 MiB and a full store of $name values keeps its quota and stays within its memory through three restarts in its process',
  async (filling) => {
    await using cluster = await Cluster.prepare(NodeProcess, 1, { QUORATE_CHAOS: 'on' });
    const [node] = cluster.nodes as [NodeProcess];
    const launcher = withMemoryLimit(memory);
    node.launcher = launcher ?? [];
    await node.start(launcher ? {} : likeContainer);
    await cluster.form();
    await fill(node, filling);
    const { keys, quota } = await node.status();
    const peaks = [await node.residentBytes('VmHWM')];
    for (const starts of [2, 3, 4]) {
      await send(node, 'POST /process/restart');
      await until('it listens again', () => node.output.match(/listening:/g)?.length === starts);
      await eventually(async () => expect(await node.status()).toMatchObject({ keys, quota }));
      peaks.push(await node.residentBytes('VmHWM'));
    }
    console.info(`${filling.name}: ${keys} keys, peaks of ${peaks.map(sizeText).join(', ')}`);
    expect(Math.max(...peaks)).toBeLessThan(memory);
    expect(quota?.limitBytes).toBe(64 * MIB);
  },
  600_000,
);
