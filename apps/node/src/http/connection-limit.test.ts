import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { text as allOf } from 'node:stream/consumers';
import { OriginGuard } from '@quorate/http';
import { NodeBudget } from '@quorate/services';
import type { FastifyInstance } from 'fastify';
import { expect, it, onTestFinished } from 'vitest';
import { createAdapter } from './adapter.js';
import { holdConnection } from './connection-limit.js';

const get = (path: string) => `GET ${path} HTTP/1.1\r\nhost: localhost\r\n\r\n`;

async function serverForFour() {
  const budget = new NodeBudget(96 * 1024);
  const guard = new OriginGuard({ hosts: [], origins: [] });
  const server = createAdapter(guard, null, { budget }).getInstance<FastifyInstance>();
  const slow = new EventEmitter();
  server.get('/quick', () => 'done');
  server.get('/health/live', () => 'ok');
  server.get('/watch', (_request, reply) => {
    if (holdConnection(reply)) reply.hijack().raw.writeHead(200).write('first');
    else void reply.code(429).send('refused by the route');
  });
  server.get('/slow', async () => {
    slow.emit('started');
    await once(slow, 'ended');
    return 'done';
  });
  await server.listen({ port: 0, host: '127.0.0.1' });
  const sockets: Socket[] = [];
  onTestFinished(() => {
    for (const socket of sockets) socket.resetAndDestroy();
    server.server.closeAllConnections();
    return server.close();
  });
  const open = async () => {
    const socket = connect((server.server.address() as AddressInfo).port, '127.0.0.1');
    sockets.push(socket.on('error', () => undefined));
    await once(server.server, 'connection');
    return socket;
  };
  return { budget, slow, open, connections: server.connections };
}

async function statusOf(socket: Socket, request = ''): Promise<number> {
  socket.write(request);
  return Number(String(await once(socket, 'data')).split(' ')[1]);
}

it('idle connections make room for a working client, oldest first', async () => {
  const { open, connections } = await serverForFour();
  const oldest = allOf(await open());
  for (let i = 0; i < 10; i++) await open();
  expect(await statusOf(await open(), get('/quick'))).toBe(200);
  expect(await oldest).toMatch(/^HTTP\/1\.1 429 .*"outcome":"not-applied"/s);
  expect(connections.size).toBe(4);
});

it('a connection that waits for its answer is kept, and a new one gets only the health routes', async () => {
  const { open, slow } = await serverForFour();
  const answers = [];
  for (let i = 0; i < 4; i++) {
    answers.push(statusOf(await open(), get('/slow')));
    await once(slow, 'started');
  }
  expect(await statusOf(await open(), get('/quick'))).toBe(429);
  const probe = await open();
  probe.write(get('/health/live'));
  expect(await allOf(probe)).toMatch(/^HTTP\/1\.1 200 .*connection: close/is);
  slow.emit('ended');
  expect(await Promise.all(answers)).toEqual([200, 200, 200, 200]);
});

it('watches that connect together beyond the limit are refused by their route, and only few wait for that', async () => {
  const { open, slow } = await serverForFour();
  for (let i = 0; i < 4; i++) {
    (await open()).write(get('/slow'));
    await once(slow, 'started');
  }
  const silent = allOf(await open());
  const watches = [];
  for (let i = 0; i < 16; i++) watches.push(await open());
  expect(await silent).toMatch(/^HTTP\/1\.1 429 /);
  for (const watch of watches) {
    watch.write(get('/watch?key=a'));
    expect(await allOf(watch)).toMatch(/connection: close.*refused by the route$/is);
  }
});

it('streams leave connections to other requests', async () => {
  const { open } = await serverForFour();
  const statuses = [];
  for (const path of ['/watch', '/watch', '/watch', '/watch', '/quick']) {
    statuses.push(await statusOf(await open(), get(path)));
  }
  expect(statuses).toEqual([200, 200, 200, 429, 200]);
});

it.each([
  ['/quick', 4],
  ['/watch', 3],
])('the limit is reported only when %s has more than %i connections', async (path, allowed) => {
  const { open, connections } = await serverForFour();
  const reports: unknown[] = [];
  connections.warnings = { report: (_, { detail }) => void reports.push(detail) };
  for (let i = 0; i <= allowed; i++) await statusOf(await open(), get(path));
  expect(reports).toEqual([expect.stringMatching(/allows 4 client connections.*more memory/)]);
});

it('pipelined requests without room end the connection with 429, after the answers to those before', async () => {
  const { open, budget } = await serverForFour();
  const answers = await allOf((await open()).end(get('/quick').repeat(32)));
  expect(answers.match(/(?<=HTTP\/1\.1 )\d+/g)?.join()).toMatch(/^(200,){10,}429$/);
  expect(budget.usedBytes).toBe(budget.connections.usedBytes);
});
