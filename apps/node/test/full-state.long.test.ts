import { fileURLToPath } from 'node:url';
import { sizeText } from '@quorate/contract';
import { eventually, Program, shapeOf, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { likeContainer } from '@quorate/test-kit/clusters/memory-limit';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';
import { send } from './coordination-requests.js';

const MIB = 2 ** 20;
const patiently = { withinMs: 600_000 };
const script = fileURLToPath(new URL('growing-replica.mjs', import.meta.url));

/** Two plain nodes with 512 MiB, and an application. */
async function members(applicationEnv: NodeJS.ProcessEnv) {
  const cluster = await Cluster.prepare(NodeProcess, 3);
  onTestFinished(() => cluster[Symbol.asyncDispose]());
  const [n1, n2, place] = cluster.nodes as [NodeProcess, NodeProcess, NodeProcess];
  const list = cluster.nodes.map(({ id, raftPort }) => `${id}=127.0.0.1:${raftPort}`).join();
  const env = { ...likeContainer, RAFT_INITIAL_MEMBERS: list, RAFT_TRAILING_ENTRIES: '10' };
  let application: Program;
  let asked = 0;
  onTestFinished(() => void application.stop());
  const start = async (node: NodeProcess) => {
    if (node !== place) return node.start(env);
    application = Program.node([script], { env: place.environment({ ...env, ...applicationEnv }) });
  };
  const ask = async (...task: unknown[]): Promise<unknown> => {
    application.child.stdin!.write(`${JSON.stringify([++asked, ...task])}\n`);
    const answer = new RegExp(`^answer ${asked}: (.*)\n`, 'm');
    const [, json] = await application.until(
      'it answers',
      () => answer.exec(application.stdout),
      patiently,
    );
    return JSON.parse(json!);
  };
  const untilReady = async () => {
    await ask('count');
    for (const node of [n1, n2]) {
      await eventually(() => success(node.fetch('/kv?limit=1')), patiently);
      expect(await node.residentBytes('VmHWM')).toBeLessThan(512 * MIB);
    }
  };
  const restart = async () => {
    await Promise.all([n1.stop(), n2.stop(), application.stop()]);
    await Promise.all(cluster.nodes.map(start));
    await untilReady();
  };
  await Promise.all(cluster.nodes.map(start));
  await untilReady();
  const quota = async () => (await n1.status()).quota!;
  return { n1, n2, start, ask, untilReady, restart, quota, log: () => application.output };
}

const seeds = Array.from({ length: 9 }, (_, seed) => seed);

it.each(seeds.map((seed) => [shapeOf(seed).name, seed] as const))(
  'members with 512 MiB refuse growth, install a snapshot and restart with a full state: %s',
  async (name, seed) => {
    const { n1, n2, start, ask, untilReady, restart, quota } = await members({});
    const rows = await ask('fill', seed);
    expect(rows).toBeGreaterThan(0);
    await untilReady();
    const { usedBytes } = await quota();
    expect(usedBytes).toBeGreaterThan(48 * MIB);

    // This member holds its own state and that of the snapshot at the same time.
    await n2.stop();
    for (let i = 0; i < 30; i++) await eventually(() => success(send(n1, 'DELETE /kv/none')));
    await success(send(n1, 'POST /snapshot'));
    await eventually(() => success(send(n1, 'POST /leadership/transfer?to=n1')));
    await start(n2);
    await untilReady();
    expect(n2.output).toContain('snapshot installed');
    console.info(
      `${name}: ${String(rows)} rows, peak ${sizeText(await n2.residentBytes('VmHWM'))}`,
    );

    await restart();
    expect(await ask('count')).toBe(rows);
  },
  1_800_000,
);

it.each([5, 7])(
  'members with 512 MiB apply a change that replaces a full state of shape %i, and never get a larger one',
  async (seed) => {
    const { ask, untilReady, restart } = await members({ NODE_OPTIONS: '' });
    const rows = (await ask('fill', seed)) as number;
    expect(await ask('load', seed, Math.floor(rows * 0.95))).toBeNull();
    expect(await ask('load', seed, rows * 3)).toBe('quota-exceeded');
    await untilReady();
    await restart();
    expect(await ask('count')).toBe(Math.floor(rows * 0.95));
  },
  1_800_000,
);

it('an action that needs more than the heap of its replica fails, and the replica keeps working', async () => {
  const { ask } = await members({});
  const rows = (await ask('fill', 5)) as number;
  expect(await ask('load', 5, rows * 1.25)).toBe('command-failed');
  expect(await ask('push', 5_000_000, 0)).toBe('command-failed');
  expect(await ask('push', 900, 100_000)).toBe('command-failed');
  expect(['command-failed', 'quota-exceeded']).toContain(await ask('mark'));
  expect([await ask('count'), await ask('keep', 1)]).toEqual([rows, null]);
}, 600_000);

it('an application that fills its own heap hands over the leadership, and limits only its own actions until it has room again', async () => {
  const { n1, n2, ask, quota, log } = await members({});
  const leader = async () => (await n1.status()).leader?.id;
  await until('the application leads', async () => {
    for (const node of [n1, n2]) await send(node, 'POST /leadership/transfer?to=n3');
    return (await leader()) === 'n3';
  });
  await ask('hold', 170);
  const rows = (await ask('fill', 5)) as number;
  expect((await quota()).usedBytes).toBeLessThan(48 * MIB);
  await until('it warns', () => log().includes('n3 has too little free heap'), patiently);
  expect(log()).toContain('Free or enlarge its heap');
  await until('it hands over', async () => ((await leader()) ?? 'n3') !== 'n3', patiently);
  expect(await quota()).toMatchObject({ limitBytes: 64 * MIB, shortMembers: ['n3'] });
  await eventually(() => success(send(n1, 'PUT /kv/b', 'x'.repeat(MIB))));
  expect([await ask('count'), await ask('keep', 1)]).toEqual([rows, null]);
  await success(send(n1, 'PUT /kv/a', 'after a removal'));

  await ask('hold', 0);
  await until('it has room', async () => (await quota()).shortMembers?.length === 0);
}, 600_000);
