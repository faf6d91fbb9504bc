import { once } from 'node:events';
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
      async (request) => (await readBody(request, large)).length,
    );
    server.put('/answered-early', { config: { takesBody: true } }, (request) =>
      Promise.race([readBody(request, large), Promise.resolve('a wrong parameter')]),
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
