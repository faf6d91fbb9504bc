import { once } from 'node:events';
import { createServer as createHttpServer, type IncomingMessage, request } from 'node:http';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { json } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { maxBatchBytes } from '@quorate/contract';
import { OriginGuard, toHttpError } from '@quorate/http';
import { eventually } from '@quorate/test-kit';
import Fastify from 'fastify';
import { expect, it, onTestFinished } from 'vitest';
import { Login } from '../login.js';
import { proxyNodes } from './node-proxy.js';

/** Starts the node and a proxy in front of it. Returns the proxy's port. */
async function proxyFor(
  node: Server,
  protocol: string,
  host: string,
  login = new Login(null),
): Promise<number> {
  await once(node.listen(0, host), 'listening');
  const url = new URL(`${protocol}://${host}:${(node.address() as AddressInfo).port}`);
  const app = Fastify({ forceCloseConnections: true });
  onTestFinished(async () => {
    await app.close();
    node.close();
  });
  app.setErrorHandler((error, _request, reply) => {
    const { status, body } = toHttpError(error);
    return reply.code(status).send(body);
  });
  await proxyNodes(
    app,
    { fleet: { targetOf: () => ({ url, kind: 'elsewhere' }) }, login },
    new OriginGuard({ hosts: [], origins: [] }),
  );
  await app.listen({ port: 0, host: '127.0.0.1' });
  return (app.server.address() as AddressInfo).port;
}

it.each([
  ['localhost', true],
  ['127.0.0.1', false],
])('a WebSocket to https://%s names the server in TLS: %s', async (host, isNamed) => {
  const node = createServer();
  connect(await proxyFor(node, 'https', host), '127.0.0.1').write(
    'GET /nodes/n1/socket.io/ HTTP/1.1\r\nhost: localhost\r\nconnection: upgrade\r\nupgrade: websocket\r\n\r\n',
  );
  const [socket] = (await once(node, 'connection')) as [Socket];
  const [hello] = (await once(socket, 'data')) as [Buffer];
  expect(hello.includes(host)).toBe(isNamed);
});

it.each(['with its length', 'in chunks'])(
  'a body above the largest limit gets 413, and never reaches the node whole: %s',
  async (framing) => {
    const wereWhole: Promise<boolean>[] = [];
    const node = createHttpServer((incoming, outgoing) => {
      const ended = finished(incoming.resume()).then(() => outgoing.end('{}'));
      wereWhole.push(ended.then(Boolean, () => false));
    });
    const port = await proxyFor(node, 'http', '127.0.0.1');
    async function post(bytes: number) {
      const headers = framing === 'in chunks' ? {} : { 'content-length': bytes };
      const url = `http://127.0.0.1:${port}/nodes/n1/batch`;
      // Without an agent, the connection closes after the response. The client must still get to send its whole body.
      const outgoing = request(url, { method: 'POST', headers, agent: false });
      outgoing.write(Buffer.alloc(bytes));
      const [[answer]] = await Promise.all([
        once(outgoing, 'response') as Promise<[IncomingMessage]>,
        once(outgoing.end(), 'finish'),
      ]);
      return [answer.statusCode, await json(answer)];
    }
    const refused = [413, { code: 'payload-too-large', outcome: 'not-applied', retryable: false }];
    expect(await post(maxBatchBytes + 1)).toMatchObject(refused);
    expect(await post(3 * maxBatchBytes)).toMatchObject(refused);
    expect(await post(maxBatchBytes)).toEqual([200, {}]);
    expect(await Promise.all(wereWhole)).toEqual([false, false, true]);
  },
);

/**
 * A proxy with a login, before a node that responds with the token that it gets, and never ends.
 */
async function proxyWithLogin() {
  const file = { token: 'old' };
  const login = new Login(() => file.token);
  const atNode: Socket[] = [];
  const node = createServer((socket) => {
    atNode.push(socket);
    socket
      .on('error', () => undefined)
      .once('data', (head) => {
        const token = /Bearer (\w+)/.exec(String(head))?.[1] ?? 'none';
        socket.write(`HTTP/1.1 200 OK\r\n\r\ntoken ${token}`);
      });
  });
  const port = await proxyFor(node, 'http', '127.0.0.1', login);
  const secret = login.linkTo('').replace(/.*=/, '');
  async function open(path: string, headers: string) {
    const socket = connect(port, '127.0.0.1').setEncoding('utf8');
    onTestFinished(() => void socket.destroy());
    let received = '';
    socket.on('data', (text: string) => (received += text));
    socket.write(
      `GET /nodes/n1${path} HTTP/1.1\r\nhost: localhost\r\n${headers}quorate-login: ${secret}\r\n\r\n`,
    );
    await eventually(() => expect(received).toContain('token '));
    return { socket, received: () => received };
  }
  return { file, login, atNode, open };
}

it.each([
  ['socket', 'connection: upgrade\r\nupgrade: websocket\r\n'],
  ['streamed response', ''],
])(
  "a change of the server's token ends a %s that got it, but none with its own token",
  async (_kind, headers) => {
    const { file, login, atNode, open } = await proxyWithLogin();
    const borrower = await open('/stream', headers);
    const owner = await open('/stream', `${headers}authorization: Bearer own\r\n`);
    expect(borrower.received()).toContain('token old');

    file.token = 'new';
    login.linkTo('');
    await eventually(() =>
      expect([borrower.socket.closed, atNode[0]!.closed]).toEqual([true, true]),
    );
    atNode[1]!.write('later');
    await eventually(() => expect(owner.received()).toContain('later'));
  },
);

it("a long-polling session, which would outlive its login, does not get the server's token", async () => {
  const { open } = await proxyWithLogin();
  const { received } = await open('/socket.io/?transport=websocket&transport=polling', '');
  expect(received()).toContain('token none');
});
