import { once } from 'node:events';
import { connect } from 'node:net';
import { OriginGuard } from '@quorate/http';
import { NodeBudget } from '@quorate/services';
import { until } from '@quorate/test-kit';
import type { Socket } from 'engine.io';
import type { FastifyInstance } from 'fastify';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { expect, it, onTestFinished, vi } from 'vitest';
import { WebSocket } from 'ws';
import { rawRequest } from '../../test/raw-request.js';
import { createAdapter } from '../http/adapter.js';
import { createStreamEngine } from './stream-engine.js';

const page = 'http://localhost:8080';
const handshake = '/socket.io/?EIO=4&transport=polling';

async function serve(budget = new NodeBudget(Infinity)) {
  const guard = new OriginGuard({ hosts: [], origins: [page] });
  const http = createAdapter(guard, null, { budget }).getInstance<FastifyInstance>();
  const engine = createStreamEngine(http, guard);
  const server = new Server({ serveClient: false }).bind(engine);
  const url = await http.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(async () => {
    await server.close();
    http.server.closeAllConnections();
    await http.close();
  });
  const statusOf = async (path: string, options?: Parameters<typeof rawRequest>[2]) =>
    (await rawRequest(url, path, options)).status;
  const openSession = async () => {
    const opened = once(engine, 'connection');
    expect(await statusOf(handshake)).toBe(200);
    const [conn] = (await opened) as [Socket];
    return { conn, path: `${handshake}&sid=${conn.transport.sid}` };
  };
  const pollWithoutReading = async ({ conn, path }: { conn: Socket; path: string }) => {
    const tcp = connect(Number(new URL(url).port), '127.0.0.1').on('error', () => undefined);
    onTestFinished(() => void tcp.destroy());
    tcp.write(`GET ${path} HTTP/1.1\r\nhost: localhost\r\n\r\n`);
    await until('the poll is open', () => conn.transport.writable);
    return tcp;
  };
  const upgradeError = async (path: string, headers = {}) =>
    String(
      await once(new WebSocket(url + path.replace('polling', 'websocket'), { headers }), 'error'),
    );
  const { connections } = http;
  return {
    url,
    server,
    budget,
    connections,
    statusOf,
    openSession,
    pollWithoutReading,
    upgradeError,
  };
}

it.each([
  ['a foreign host name', { host: 'other.example' }],
  ['a foreign origin', { origin: 'https://other.example' }],
  ['a cross-site image or script', { 'sec-fetch-site': 'cross-site' }],
])('each handshake, poll, message and upgrade is rejected for %s', async (_who, headers) => {
  const { statusOf, openSession, upgradeError } = await serve();
  const { conn, path } = await openSession();
  conn.send('waiting');
  expect(await statusOf(handshake, { headers })).toBe(403);
  expect(await statusOf(path, { headers })).toBe(403);
  expect(await statusOf(path, { headers, method: 'POST', body: '40' })).toBe(403);
  expect(await upgradeError(path, headers)).toContain('403');
  expect(await statusOf(path)).toBe(200);
});

it('each handshake, poll and upgrade is rejected for a browser without evidence of its origin', async () => {
  const { statusOf, openSession, upgradeError } = await serve();
  const headers = { 'user-agent': 'Mozilla/5.0' };
  const { path } = await openSession();
  expect(await statusOf(handshake, { headers })).toBe(403);
  expect(await statusOf(path, { headers })).toBe(403);
  expect(await upgradeError(path, headers)).toContain('403');
});

it.each(['GET', 'OPTIONS'])('only a configured origin gets CORS headers for %s', async (method) => {
  const { url } = await serve();
  const allowedFor = async (origin: string) => {
    const headers = { origin, 'access-control-request-method': 'GET' };
    const response = await rawRequest(url, handshake, { method, headers });
    return response.headers.get('access-control-allow-origin');
  };
  expect(await allowedFor(page)).toBe(page);
  expect(await allowedFor('https://other.example')).toBeNull();
});

it.each(['j=0', 'j', '%6a=0'])('JSONP is rejected when requested with %s', async (parameter) => {
  const { statusOf } = await serve();
  expect(await statusOf(`${handshake}&${parameter}`)).toBe(400);
});

it('at most 100 polling sessions are open, even if none has authenticated', async () => {
  const { statusOf, openSession } = await serve();
  const { path } = await openSession();
  for (let i = 1; i < 100; i++) await openSession();
  expect(await statusOf(handshake)).toBe(429);
  expect(await statusOf(`${path}&sid=`)).toBe(429);
  await statusOf(path, { method: 'POST', body: '1' });
  expect(await statusOf(handshake)).toBe(200);
});

it('polling sessions share the connection limit with WebSockets', async () => {
  const { connections, statusOf, openSession, upgradeError } = await serve();
  vi.spyOn(connections, 'limit', 'get').mockReturnValue(4);
  const { conn, path } = await openSession();
  for (let i = 1; i < 3; i++) await openSession();
  expect(await statusOf(handshake)).toBe(429);
  expect(await upgradeError(path)).toContain('429');
  conn.close(true);
  expect(await statusOf(handshake)).toBe(200);
});

it('a handshake is rejected when the memory budget is full', async () => {
  const { statusOf, openSession } = await serve(new NodeBudget(128 * 1024));
  await openSession();
  expect(await statusOf(handshake)).toBe(429);
});

it('a failed handshake and an abandoned poll release their memory', async () => {
  const { budget, statusOf, openSession, pollWithoutReading } = await serve();
  expect(await statusOf(handshake.replace('EIO=4', 'EIO=3'))).toBe(400);
  const session = await openSession();
  (await pollWithoutReading(session)).end();
  expect(await once(session.conn, 'close')).toContain('transport error');
  expect(budget.streams.usedBytes).toBe(0);
});

it('an upgraded session releases its memory, and accepts no more polls', async () => {
  const { url, budget, statusOf } = await serve();
  const socket = io(url, { forceNew: true, reconnection: false });
  onTestFinished(() => void socket.disconnect());
  await until('the upgrade', () => socket.connected && budget.streams.usedBytes === 0);
  const path = `/socket.io/?EIO=4&transport=websocket&sid=${socket.io.engine.id}`;
  expect(await statusOf(path)).toBe(400);
});

it('a session is closed if its client keeps trying to connect without reading the errors', async () => {
  const { server, statusOf, openSession } = await serve();
  server.use((_socket, next) => next(new Error('No token.')));
  const { path } = await openSession();
  await statusOf(path, { method: 'POST', body: Array(30).fill('40').join('\u001e') });
  expect(await statusOf(path)).toBe(400);
});

it('a session keeps at most one unread response', async () => {
  const { connections, openSession, pollWithoutReading } = await serve();
  const session = await openSession();
  await pollWithoutReading(session);
  const { size } = connections;
  // More than the kernel buffers.
  session.conn.send('x'.repeat(16 * 1024 * 1024));
  await pollWithoutReading(session);
  await until('the first poll is closed', () => connections.size <= size);
});

const mib = 1024 * 1024;

it('sessions that read nothing are closed before their messages exceed the memory budget', async () => {
  const { budget, statusOf, openSession } = await serve(new NodeBudget(16 * mib));
  const [first, second] = [await openSession(), await openSession()];
  for (const { conn } of [first, second]) {
    for (let i = 0; i < 3; i++) conn.send('x'.repeat(mib));
  }
  expect(await statusOf(second.path)).toBe(400);
  expect(budget.usedBytes).toBeGreaterThan(3 * mib);
  expect(await statusOf(first.path)).toBe(200);
  await until('the sent messages are released', () => budget.usedBytes < mib);
});

it.each(['polling', 'websocket'])(
  'an unread message counts against the budget until its connection ends, even after its session (%s)',
  async (transport) => {
    const { url, server, budget, openSession, pollWithoutReading } = await serve();
    const opened = once(server.engine, 'connection');
    let hangUp: () => void;
    if (transport === 'polling') {
      const tcp = await pollWithoutReading(await openSession());
      hangUp = () => tcp.destroy();
    } else {
      const ws = new WebSocket(url + handshake.replace('polling', transport));
      await once(ws, 'message');
      ws.pause();
      hangUp = () => ws.terminate();
    }
    const [conn] = (await opened) as [Socket];
    await until('the transport is idle', () => conn.transport.writable);
    // More than the kernel buffers.
    conn.send('x'.repeat(16 * mib));
    conn.close(true);
    expect(budget.usedBytes).toBeGreaterThan(15 * mib);
    hangUp();
    await until('the message is released', () => budget.usedBytes < mib);
  },
);

it('a posted message above 16 KiB is rejected', async () => {
  const { statusOf, openSession } = await serve();
  const { path } = await openSession();
  expect(await statusOf(path, { method: 'POST', body: '4'.repeat(16 * 1024 + 1) })).toBe(413);
});

it('a shutdown aborts open polls without a close packet, after which some clients would not reconnect', async () => {
  const { server, openSession, pollWithoutReading } = await serve();
  const tcp = await pollWithoutReading(await openSession());
  let response = '';
  tcp.on('data', (chunk) => (response += String(chunk)));
  await server.close();
  await until('the poll has ended', () => response !== '' || tcp.closed);
  expect(response).toBe('');
});
