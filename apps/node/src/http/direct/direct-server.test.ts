import { once } from 'node:events';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { text } from 'node:stream/consumers';
import { OriginGuard } from '@quorate/http';
import type { FastifyInstance } from 'fastify';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { createAdapter } from '../adapter.js';
import type { DirectReply } from './direct-reply.js';
import type { DirectRequest } from './request-reader.js';

/** More bytes than a connection buffers while its client reads nothing. */
const LARGE = 16 * 1024 * 1024;

let server: FastifyInstance;
const answer = vi.fn<(request: DirectRequest, reply: DirectReply) => void>();

beforeEach(async () => {
  const limits = { requestMs: 30_000, silenceMs: 30_000, keepAliveSeconds: 0 };
  const guard = new OriginGuard({ hosts: [], origins: [] });
  server = createAdapter(guard, null, limits).getInstance<FastifyInstance>();
  answer.mockReset().mockImplementation(({ path }, reply) => void reply.send(`direct ${path};`));
  server.direct.use({ url: '/a/*', answer });
  server.get('/*', ({ url }) => `ordinary ${url};`);
  await server.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => server.close());
});

function connected(): Socket {
  const { port } = server.server.address() as AddressInfo;
  return connect({ port, host: '127.0.0.1', allowHalfOpen: true }).setEncoding('latin1');
}

const get = (path: string, header = '') =>
  `GET ${path} HTTP/1.1\r\nhost: localhost\r\n${header}\r\n`;
const close = 'connection: close\r\n';
/** The bodies of all answers in what a client has received. */
const bodies = (received: string) => received.match(/(direct|ordinary) [^;]*/g);

it('a connection can have direct and ordinary requests, which are answered in their order', async () => {
  const accepted = once(server.server, 'connection') as Promise<[Socket]>;
  const socket = connected();
  const all = text(socket);
  const [incoming] = await accepted;
  socket.write(get('/a/1'));
  await vi.waitUntil(() => socket.bytesRead > 0);
  let reply: DirectReply | null = null;
  answer.mockImplementationOnce((_, to) => (reply = to));
  socket.write(get('/a/2'));
  await vi.waitUntil(() => reply !== null);
  // What arrives before the answer, and all that follows, is served by Node.js.
  const { bytesRead } = incoming;
  socket.write(get('/b') + get('/a/3'));
  await vi.waitUntil(() => incoming.bytesRead > bytesRead);
  socket.write(get('/a/4', close));
  reply!.send('direct /a/2;');
  const expected = ['direct /a/1', 'direct /a/2', 'ordinary /b', 'ordinary /a/3', 'ordinary /a/4'];
  expect(bodies(await all)).toEqual(expected);
});

it('a request that a check refuses is an ordinary one', async () => {
  server.direct.check(({ headers }) => headers['x-allowed'] === 'yes');
  const socket = connected();
  socket.write(get('/a/1', 'x-allowed: yes\r\n'));
  const first = String((await once(socket, 'data'))[0]);
  socket.end(get('/a/2', 'x-allowed: no\r\n'));
  expect(bodies(first + (await text(socket)))).toEqual(['direct /a/1', 'ordinary /a/2']);
});

it.each([
  ['in ASCII is sent without the stream of the socket', 'plain', 0],
  ['that needs the stream of the socket is sent as one piece', 'né €', 1],
])('an answer %s', async (_what, body, writes) => {
  answer.mockImplementation((_, reply) => void reply.send(body));
  const accepted = once(server.server, 'connection') as Promise<[Socket]>;
  const socket = connected();
  const [incoming] = await accepted;
  const write = vi.spyOn(incoming, '_write');
  socket.end(get('/a/1'));
  expect(await text(socket)).toContain('200 OK');
  expect(write).toHaveBeenCalledTimes(writes);
});

it.each([
  ['text', 'né €'],
  ['bytes', Buffer.from([0, 128, 255])],
  ['nothing', undefined],
])('%s arrives unchanged', async (_what, body) => {
  answer.mockImplementation((_, reply) => void reply.send(body));
  const socket = connected();
  socket.end(get('/a/1'));
  const [, received = ''] = (await text(socket)).split('\r\n\r\n');
  expect(Buffer.from(received, 'latin1')).toEqual(Buffer.from(body ?? ''));
});

it('a client that does not read its answers gets no further ones', async () => {
  answer.mockImplementation((_, reply) => void reply.send('x'.repeat(LARGE)));
  const socket = connected();
  socket.write(get('/a/1'));
  await once(socket, 'readable');
  socket.write(get('/a/2'));
  // Another client gets its answer meanwhile, so there was time for the second request.
  const other = connected();
  other.end(get('/b'));
  await text(other);
  expect(answer).toHaveBeenCalledOnce();
  socket.destroy();
});

it('a client that has ended its side still gets the answer', async () => {
  answer.mockImplementation((_, reply) => setImmediate(() => reply.send('direct late;')));
  const socket = connected();
  socket.end(get('/a/1'));
  expect(bodies(await text(socket))).toEqual(['direct late']);
});

it('an idle connection is closed when the time that its answers promise is over', async () => {
  const socket = connected();
  socket.write(get('/a/1'));
  expect(await text(socket)).toContain('Keep-Alive: timeout=0\r\n');
});

it('a connection that stays silent at first can still be upgraded, and none of its bytes is read as a request', async () => {
  const accepted = once(server.server, 'connection') as Promise<[Socket]>;
  const upgraded = once(server.server, 'upgrade');
  const socket = connected();
  const [incoming] = await accepted;
  await once(incoming, 'timeout');
  const upgrade = get('/socket.io/', 'connection: upgrade\r\nupgrade: websocket\r\n');
  socket.write(upgrade);
  await upgraded;
  // With the bytes that Node.js has read, this would have the length of a complete request.
  const later = get('/a/1', `content-length: ${upgrade.length}\r\n`).replace('GET', 'PUT');
  socket.end(later);
  expect(await text(incoming)).toBe(later);
});

it('a server that closes answers open requests, and waits for no idle connection', async () => {
  const idle = connected();
  idle.write(get('/a/1'));
  await once(idle, 'data');
  const busy = connected();
  let reply: DirectReply | null = null;
  answer.mockImplementation((_, to) => (reply = to));
  busy.write(get('/a/2'));
  await vi.waitUntil(() => reply !== null);
  const closed = server.close();
  reply!.send('direct last;');
  expect(bodies(await text(busy))).toEqual(['direct last']);
  busy.end();
  idle.end();
  await closed;
});
