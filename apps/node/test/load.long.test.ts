import { connect, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { afterAll, expect, test } from 'vitest';

const MIB = 1024 * 1024;
const SECONDS = 10;
const READERS = 20;
const HALF_SENT = 100;

const sockets: Socket[] = [];
afterAll(() => {
  for (const socket of sockets) socket.destroy();
});

function connectTo(node: NodeProcess): Socket {
  const socket = connect(node.httpPort, '127.0.0.1');
  // The node may close the connection, which is a correct reaction.
  socket.on('error', () => undefined);
  sockets.push(socket);
  return socket;
}

/** Requests several pages at once, and reads 64 KiB per second. */
function readSlowly(node: NodeProcess): void {
  const socket = connectTo(node);
  const page = 'GET /kv?prefix=large/&limit=1000 HTTP/1.1\r\nhost: localhost\r\n\r\n';
  socket.write(page.repeat(5));
  socket.on('data', () => {
    socket.pause();
    setTimeout(() => socket.resume(), 1000).unref();
  });
}

function sendHalf(node: NodeProcess, i: number): void {
  const socket = connectTo(node);
  socket.write(`PUT /kv/half-${i} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${MIB}\r\n\r\n`);
  socket.write(Buffer.alloc(MIB / 4));
}

const costlyBodies = [
  ['application/json', Buffer.from('{"a":['.repeat(MIB))],
  ['application/x-www-form-urlencoded', Buffer.from('a=1&'.repeat(MIB))],
] as const;

/** Sends bodies of several MiB that would take seconds to parse, if the node did not check their complexity first. */
async function sendCostlyBodies(node: NodeProcess, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    for (const [type, body] of costlyBodies) {
      const init = { method: 'POST', headers: { 'content-type': type }, body };
      await failure(node.fetch('/set', init), 400, 'bad-request');
      await pause(250);
    }
  }
}

const meter = new URL('turn-meter.mjs', import.meta.url).href;

/** The measurements read /proc. */
const it = test.runIf(process.platform === 'linux');

it('slow clients, incomplete requests and complex bodies neither block the leader nor use much memory', async () => {
  await using cluster = await Cluster.start(NodeProcess, 3, {
    NODE_OPTIONS: `--import=${meter}`,
    // Long election timeouts, so that a busy machine causes no election.
    RAFT_ELECTION_MS: '2000-4000',
  });
  const leader = await cluster.settled();
  const { term } = await leader.status();
  for (let i = 0; i < 8; i++) {
    const body = Buffer.alloc(MIB, `value ${i} `);
    await success(leader.fetch(`/kv/large/${i}`, { method: 'PUT', body }));
  }

  const over = new AbortController();
  for (let i = 0; i < READERS; i++) readSlowly(leader);
  for (let i = 0; i < HALF_SENT; i++) sendHalf(leader, i);
  const costly = sendCostlyBodies(leader, over.signal);
  const times: number[] = [];
  let largest = 0;
  const end = performance.now() + SECONDS * 1000;
  while (performance.now() < end) {
    const start = performance.now();
    await success(leader.fetch('/kv/small', { method: 'PUT', body: 'x' }));
    times.push(performance.now() - start);
    largest = Math.max(largest, await leader.residentBytes());
    await pause(20);
  }
  over.abort();
  await costly;

  expect(await leader.status()).toMatchObject({ role: 'leader', term });
  await leader.end('SIGTERM');
  const longestTurn = Number(/longest turn: (\d+) ms/.exec(leader.output)?.[1]);
  console.info(
    `${times.length} writes, the slowest ${Math.round(Math.max(...times))} ms; the leader was busy for up to ` +
      `${longestTurn} ms without a break, and had up to ${Math.round(largest / MIB)} MiB`,
  );
  expect(largest).toBeLessThan(400 * MIB);
  // The longest time without a break, in which all other requests wait. It excludes the time of other programs.
  expect(longestTurn).toBeLessThan(100);
});
