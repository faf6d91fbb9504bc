import { once } from 'node:events';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { NodeBudget } from '@quorate/services';
import { expect, it, onTestFinished, vi } from 'vitest';
import { HttpContext } from './http-context.js';
import { LargeResponses, sendBatchAnswer } from './large-responses.js';
import { abandoned, installRequestMemory } from './request-memory.js';
import Fastify, { type FastifyReply } from 'fastify';

/** More bytes than a connection buffers while its client reads nothing. */
const large = Buffer.alloc(16 * 1024 * 1024, ' ');
const answer = { valueBytes: large.length, encode: () => large };
const roomForOne = 2 * large.length;

async function serve(limitBytes: number, send: (reply: FastifyReply) => unknown) {
  const budget = new NodeBudget(limitBytes);
  const server = Fastify({ forceCloseConnections: true });
  Object.assign(server.server, { httpAllowHalfOpen: true });
  installRequestMemory(server, budget);
  server.all('/', async (_request, reply) => {
    await send(reply);
    return reply;
  });
  const url = await server.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => server.close());
  const { port } = server.server.address() as AddressInfo;
  const ask = (method: string): Socket => {
    const socket = connect(port, '127.0.0.1');
    socket.write(`${method} / HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n`);
    return socket;
  };
  return { budget, url, ask };
}

it.each<[string, (reply: FastifyReply) => unknown]>([
  ['POST', (reply) => new LargeResponses().send(reply, answer)],
  ['GET', (reply) => void reply.send(large)],
])('an unread answer to %s counts until its client has gone', async (method, send) => {
  const { budget, url, ask } = await serve(roomForOne, send);
  const idle = ask(method);
  await once(idle, 'readable');
  expect((await fetch(url, { method })).status).toBe(429);
  idle.destroy();
  await vi.waitUntil(() => budget.usedBytes === 0, 60_000);
});

it('a client that does not read loses its connection only when others are refused', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const replies: FastifyReply[] = [];
  const { budget, ask } = await serve(roomForOne, (reply) => replies.push(reply.send(large)));
  await once(ask('GET'), 'readable');
  vi.advanceTimersByTime(30_000);
  expect(replies[0]?.raw.destroyed).toBe(false);
  budget.reserve(Infinity);
  vi.advanceTimersByTime(10_000);
  expect(replies[0]?.raw.destroyed).toBe(true);
});

it('a large read that has waited for a second is not built for a client that has closed its side', async () => {
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const replies: FastifyReply[] = [];
  const { ask } = await serve(Infinity, (reply) => replies.push(reply));
  const client = ask('GET');
  await vi.waitUntil(() => replies.length > 0, 60_000);
  const reply = replies[0]!;
  const { memory } = new HttpContext(reply);
  now += 1001;
  client.end();
  await once(reply.request.socket, 'end');
  expect([memory.take(100), memory.take(100_000)]).toEqual([null, abandoned]);
  await expect(new LargeResponses().send(reply, answer)).rejects.toBe(abandoned);
  expect(new HttpContext(reply).memory.take(100_000)).toBeNull();
});

it('writes without room get their answers, one at a time', async () => {
  const answers = new LargeResponses();
  const replies: FastifyReply[] = [];
  const encode = vi.fn(() => large);
  const { ask } = await serve(0, (reply) => {
    replies.push(reply);
    return answers.sendWritten(reply, { ...answer, encode });
  });
  const first = ask('POST');
  await once(first, 'readable');
  const second = ask('POST');
  await vi.waitUntil(() => encode.mock.calls.length === 2, 60_000);
  expect(replies.map(({ raw }) => raw.headersSent)).toEqual([true, false]);
  for (const client of [first, second]) {
    expect((await buffer(client)).length).toBeGreaterThan(large.length);
  }
});

it('a batch without room for its answer refuses its reads, and still reports its writes', async () => {
  const read = { value: new Uint8Array(1_000_000), index: 1, createdIndex: 1, version: 1 };
  const written = { index: 2, term: 1 };
  const send = (reply: FastifyReply) =>
    sendBatchAnswer(new LargeResponses(), reply, [read, written]);
  const { url } = await serve(0, send);
  expect(await (await fetch(url, { method: 'POST' })).json()).toMatchObject({
    results: [{ status: 429, error: { outcome: 'not-applied' } }, written],
  });
});

it('other requests are handled between two answers, even if both were requested together', async () => {
  const order: string[] = [];
  const answers = new LargeResponses();
  const encode = () => {
    order.push('answer');
    return Buffer.alloc(1);
  };
  const send = () => {
    const request = { server: { budget: new NodeBudget(0) } };
    const reply = { request, raw: {}, type: () => ({ send: () => undefined }) };
    return answers.send(reply as unknown as FastifyReply, { ...answer, encode });
  };
  setImmediate(() => order.push('other'));
  await Promise.all([send(), send()]);
  expect(order).toEqual(['answer', 'other', 'answer']);
});
