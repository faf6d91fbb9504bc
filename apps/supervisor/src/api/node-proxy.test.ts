import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { OriginGuard } from '@quorate/http';
import Fastify from 'fastify';
import { expect, it, onTestFinished } from 'vitest';
import { Login } from './login.js';
import { proxyNodes } from './node-proxy.js';

it.each([
  ['localhost', true],
  ['127.0.0.1', false],
])('a WebSocket to https://%s names the server in TLS: %s', async (host, isNamed) => {
  const node = createServer().listen(0, host);
  await once(node, 'listening');
  const url = new URL(`https://${host}:${(node.address() as AddressInfo).port}`);
  const app = Fastify();
  onTestFinished(async () => {
    await app.close();
    node.close();
  });
  await proxyNodes(
    app,
    { fleet: { targetOf: () => ({ url, kind: 'elsewhere' }) }, login: new Login(null) },
    new OriginGuard({ hosts: [], origins: [] }),
  );
  await app.listen({ port: 0, host: '127.0.0.1' });

  connect((app.server.address() as AddressInfo).port, '127.0.0.1').write(
    'GET /nodes/n1/socket.io/ HTTP/1.1\r\nhost: localhost\r\nconnection: upgrade\r\nupgrade: websocket\r\n\r\n',
  );
  const [socket] = (await once(node, 'connection')) as [Socket];
  const [hello] = (await once(socket, 'data')) as [Buffer];
  expect(hello.includes(host)).toBe(isNamed);
});
