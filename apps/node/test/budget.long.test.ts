import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { constants, setPriority } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { sizeText } from '@quorate/contract';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { likeContainer, withMemoryLimit } from '@quorate/test-kit/clusters/memory-limit';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import * as fc from 'fast-check';
import { io } from 'socket.io-client';
import { expect, it, onTestFinished } from 'vitest';
import { ask, askOnChannel, fitsChannel, type Habit, habits } from './careless-client.js';
import { batch, newLease } from './coordination-requests.js';
import { heavyRequests, keys, times } from './heavy-requests.js';

const MIB = 2 ** 20;
const memory = 512 * MIB;
const seed = Number(process.env.SEED ?? 1);
/** Bursts that run at the same time. */
const LANES = 5;
/** The channels that share a burst. */
const CHANNELS = 20;
/** Nearly all that a node admits. One node has them, so that the others have their whole budget for the bursts. */
const IDLE_WATCHES = 3000;

const expected = new Set([
  'result',
  'left',
  // Only on a channel. The client then uses HTTP.
  'declined',
  'closed',
  '429 overloaded not-applied',
  '504 deadline unknown',
  '409 lock-waiting unknown',
  '409 limit-reached not-applied',
]);

interface Burst {
  readonly kind: string;
  readonly habit: Habit;
  readonly isOnChannel: boolean;
  readonly node: number;
  /** The percentage of the largest number of copies. */
  readonly percent: number;
}

/** Every kind of request with every habit on both ways, in an order and at nodes that follow from the seed. */
async function plan(): Promise<Burst[]> {
  const pairs = [...Object.keys(heavyRequests), 'dashboard'].flatMap((kind) => {
    const request = heavyRequests[kind];
    const ways = request !== undefined && fitsChannel(request) ? [false, true] : [false];
    return ways.flatMap((isOnChannel) => habits.map((habit) => ({ kind, habit, isOnChannel })));
  });
  const draw = fc.record({
    order: fc.nat(),
    node: fc.nat(2),
    percent: fc.integer({ min: 70, max: 100 }),
  });
  const draws = await fc.sample(fc.noBias(draw), { seed, numRuns: pairs.length });
  return pairs.map((pair, i) => ({ ...pair, ...draws[i]! })).toSorted((a, b) => a.order - b.order);
}

async function dashboard(node: NodeProcess, habit: Habit): Promise<string> {
  const socket = io(node.url, { transports: ['websocket'], forceNew: true, reconnection: false });
  socket.emit('resume', { run: null, seq: 0, pastMetrics: true });
  socket.emit('trace', true).emit('keys', '');
  if (habit === 'never reads') {
    socket.on('connect', () => (socket.io.engine.transport as unknown as Paused).ws.pause());
  }
  await sleep(habit === 'vanishes' ? 100 : 2000);
  (socket.io.engine.transport as unknown as Partial<Paused>).ws?.terminate();
  socket.disconnect();
  return 'left';
}

interface Paused {
  readonly ws: { pause(): void; terminate(): void };
}

async function send(
  { kind, habit, isOnChannel, percent }: Burst,
  node: NodeProcess,
  lease: number,
): Promise<string[]> {
  const request = heavyRequests[kind];
  if (request === undefined) return Promise.all(times(percent / 2, () => dashboard(node, habit)));
  const lines = times((request.maxCopies * percent) / 100, (n) =>
    request.line.replace('{n}', String(n + 1)).replace('{lease}', String(lease)),
  );
  if (!isOnChannel) {
    return Promise.all(lines.map((line) => ask(node.url, { ...request, line }, habit)));
  }
  const shares = times(CHANNELS, (i) => lines.filter((_, n) => n % CHANNELS === i));
  const asking = shares.map((share) => askOnChannel(node.url, share, request.body, habit));
  return (await Promise.all(asking)).flat();
}

async function openIdleWatches({ httpPort }: NodeProcess): Promise<Socket[]> {
  const sockets: Socket[] = [];
  onTestFinished(() => sockets.forEach((socket) => socket.destroy()));
  const open = async () => {
    while (sockets.length < IDLE_WATCHES) {
      const socket = connect(httpPort, '127.0.0.1');
      const prefix = `idle/${sockets.push(socket)}/`;
      socket.write(`GET /watch?prefix=${prefix} HTTP/1.0\r\nhost: localhost\r\n\r\n`);
      expect(String(await once(socket, 'data'))).toMatch(/^HTTP\/1\.1 200 /);
    }
  };
  await Promise.all(times(50, open));
  return sockets;
}

async function metric(node: NodeProcess, name: string): Promise<number> {
  const metrics = await (await node.fetch('/metrics')).text();
  return Number(new RegExp(`^quorate_${name} (.*)`, 'm').exec(metrics)?.[1]);
}

it(`three nodes with 512 MiB keep their leader and answer or refuse every request of a heavy mix (seed ${seed})`, async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 3);
  const { nodes } = cluster;
  for (const node of nodes) node.launcher = withMemoryLimit(memory) ?? [];
  const hasCgroups = nodes.every(({ launcher }) => launcher.length > 0);
  // A machine that is busy with other work needs longer timeouts than the default.
  const { RAFT_ELECTION_MS = quickElections.RAFT_ELECTION_MS } = process.env;
  const env = { RAFT_ELECTION_MS, ...(!hasCgroups && likeContainer) };
  await Promise.all(nodes.map((node) => node.start(env)));
  await cluster.form();
  const leader = await cluster.settled();
  for (let i = 0; i < keys.length;) {
    const some = keys.slice(i, (i += keys[i]!.value.length === MIB ? 1 : 100));
    await batch(
      leader,
      some.map((key) => ({ type: 'set', ...key })),
    );
  }
  const lease = await newLease(leader);
  const { term, quota } = await leader.status();
  expect(quota?.usedBytes).toBeGreaterThan(32 * MIB);
  const watched = nodes[seed % nodes.length]!;
  const idleWatches = await openIdleWatches(watched);

  // Real clients have machines of their own. These must not take the processor from a node.
  setPriority(constants.priority.PRIORITY_BELOW_NORMAL);
  const bursts = await plan();
  const counts: Record<string, number> = {};
  const wrong = new Set<string>();
  const lane = async () => {
    for (let burst = bursts.pop(); burst !== undefined; burst = bursts.pop()) {
      for (const ending of await send(burst, nodes[burst.node]!, lease)) {
        counts[ending] = (counts[ending] ?? 0) + 1;
        if (!expected.has(ending)) wrong.add(`${burst.kind}, ${burst.habit}: ${ending}`);
      }
    }
  };
  const vital = async (node: NodeProcess) => {
    while (bursts.length > 0) {
      for (const line of ['GET /health/live', 'GET /status', `POST /leases/${lease}/renew`]) {
        const ending = await ask(node.url, { line }, 'reads');
        // A renewal is a write, which the leader refuses while it has too many uncommitted entries.
        const isRefusedWrite = line.startsWith('POST') && ending === '429 overloaded not-applied';
        if (ending !== 'result' && !isRefusedWrite) wrong.add(`${line}: ${ending}`);
      }
      await sleep(200);
    }
  };
  const deaths = nodes.map(async (node) => {
    const { code, signal } = await node.exit;
    bursts.length = 0;
    return `${node.id} ended with ${signal ?? code}: ${node.output.slice(-1000)}`;
  });
  const load = Promise.all([...times(LANES, lane), ...nodes.map(vital)]).then(() => null);
  expect(await Promise.race([load, ...deaths])).toBeNull();

  const peaks = await Promise.all(nodes.map((node) => node.residentBytes('VmHWM')));
  console.info(`peaks of ${peaks.map(sizeText).join(', ')}`, counts);
  expect(Math.max(...peaks)).toBeLessThan(memory);
  expect([...wrong]).toEqual([]);
  expect(counts['429 overloaded not-applied']).toBeGreaterThan(0);
  expect(counts.declined).toBeGreaterThan(0);
  const stale = await metric(watched, 'watch_endings_total{reason="stale"}');
  expect(stale, 'watches that ended because their node lost contact with the majority').toBe(0);
  expect(idleWatches.filter(({ readable }) => readable)).toHaveLength(IDLE_WATCHES);
  for (const socket of idleWatches) socket.destroy();
  for (const node of nodes) {
    expect(await node.status()).toMatchObject({ term, leader: { id: leader.id } });
    await eventually(async () => {
      expect(await metric(node, 'budget_used_bytes')).toBeLessThan(MIB / 8);
    });
  }
});
