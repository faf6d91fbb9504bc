import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import Fastify from 'fastify';
import { expect, it, onTestFinished, vi } from 'vitest';
import { installRawBodies, readBody } from './raw-body.js';

const large = 1024 * 1024;

it.each(['/', '/answered-early'])(
  'incomplete bodies share one memory limit, and an aborted one for %s no longer counts',
  async (path) => {
    const server = Fastify({ forceCloseConnections: true });
    installRawBodies(server, large);
    server.put(
      '/',
      { config: { takesBody: true } },
      async (_request, reply) => (await readBody(reply, large)).length,
    );
    server.put('/answered-early', { config: { takesBody: true } }, (_request, reply) =>
      Promise.race([readBody(reply, large), Promise.resolve('a wrong parameter')]),
    );
    await server.listen({ port: 0, host: '127.0.0.1' });
    onTestFinished(() => server.close());
    const { port } = server.server.address() as AddressInfo;
    const put = () => fetch(`http://127.0.0.1:${port}`, { method: 'PUT', body: 'x'.repeat(large) });

    expect((await put()).status).toBe(200);
    const half = connect(port, '127.0.0.1');
    half.write(`PUT ${path} HTTP/1.1\r\nhost: localhost\r\ncontent-length: ${large}\r\n\r\n`);
    half.write('x'.repeat(large / 2));
    await vi.waitUntil(async () => (await put()).status === 429, 10_000);
    half.destroy();
    await once(half, 'close');
    await vi.waitUntil(async () => (await put()).status === 200, 10_000);
  },
);

it('a complete body counts towards the memory limit until its request is answered', async () => {
  await using server = Fastify({ forceCloseConnections: true });
  const cluster = new EventEmitter();
  installRawBodies(server, large);
  server.put('/*', { config: { takesBody: true } }, async (request, reply) => {
    await readBody(reply, large);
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
