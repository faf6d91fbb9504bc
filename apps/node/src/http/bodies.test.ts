import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { NodeBudget } from '@quorate/services';
import Fastify from 'fastify';
import { expect, it, onTestFinished, vi } from 'vitest';
import { installRequestMemory } from './request-memory.js';
import { installRawBodies, readBody } from './bodies.js';

const large = 1024 * 1024;
const roomForOne = () => new NodeBudget(4 * large);

async function halfOfBodyTo(path: string) {
  const server = Fastify({ forceCloseConnections: true });
  const budget = roomForOne();
  installRequestMemory(server, budget);
  installRawBodies(server);
  const withBody = { config: { takesBody: true } };
  server.put(
    '/',
    withBody,
    async (_request, reply) => (await readBody(reply.request, large)).length,
  );
  server.put('/answered-early', withBody, (_request, reply) =>
    Promise.race([readBody(reply.request, large), Promise.resolve('a wrong parameter')]),
  );
  const url = await server.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => server.close());
  const accepted = once(server.server, 'connection') as Promise<[Socket]>;
  const half = connect((server.server.address() as AddressInfo).port, '127.0.0.1');
  half.write(`PUT ${path} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${large}\r\n\r\n`);
  half.write('x'.repeat(large / 2));
  const [incoming] = await accepted;
  await vi.waitUntil(() => incoming.bytesRead > large / 2, 10_000);
  const put = async () => (await fetch(url, { method: 'PUT', body: 'x'.repeat(large) })).status;
  return { budget, half, put };
}

it('an incomplete body counts until its client has gone', async () => {
  const { budget, half, put } = await halfOfBodyTo('/');
  expect(await put()).toBe(429);
  half.destroy();
  await vi.waitUntil(() => budget.usedBytes === 0, 10_000);
  expect(await put()).toBe(200);
});

it('a body that arrives after its answer takes no memory', async () => {
  const { budget } = await halfOfBodyTo('/answered-early');
  expect(budget.usedBytes).toBe(0);
});

it('a complete body counts towards the memory limit until its request is answered', async () => {
  await using server = Fastify({ forceCloseConnections: true });
  const cluster = new EventEmitter();
  installRequestMemory(server, roomForOne());
  installRawBodies(server);
  server.put('/*', { config: { takesBody: true } }, async (request, reply) => {
    await readBody(reply.request, large);
    cluster.emit('proposed');
    if (request.url === '/slow') await once(cluster, 'committed');
    return 'written';
  });
  const url = await server.listen({ port: 0, host: '127.0.0.1' });
  const put = async (path: string) =>
    (await fetch(url + path, { method: 'PUT', body: 'x'.repeat(large) })).status;
  const slow = put('/slow');
  await once(cluster, 'proposed');
  expect(await put('/')).toBe(429);
  cluster.emit('committed');
  expect([await slow, await put('/')]).toEqual([200, 200]);
});
