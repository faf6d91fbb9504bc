import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect } from 'node:net';
import Fastify, { type FastifyReply } from 'fastify';
import { expect, it, onTestFinished, vi } from 'vitest';
import { LargeAnswers } from './large-answers.js';

/** More bytes than a connection buffers while its client reads nothing. */
const large = Buffer.alloc(16 * 1024 * 1024, ' ');

it('no answer is encoded while clients have too much unread data', async () => {
  const answers = new LargeAnswers(large.length - 1);
  const encode = vi.fn(() => large);
  const server = Fastify({ forceCloseConnections: true });
  server.get('/', async (_request, reply) => {
    await answers.sendJson(reply, encode);
    return reply;
  });
  await server.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => server.close());
  const { port } = server.server.address() as AddressInfo;

  const idle = connect(port, '127.0.0.1');
  idle.write('GET / HTTP/1.1\r\nhost: localhost\r\n\r\n');
  await once(idle, 'readable');
  expect((await fetch(`http://127.0.0.1:${port}`)).ok).toBe(false);
  expect(encode).toHaveBeenCalledOnce();
  idle.destroy();
  await vi.waitUntil(async () => (await fetch(`http://127.0.0.1:${port}`)).ok);
});

it('other requests are handled between two answers, even if both were requested together', async () => {
  const order: string[] = [];
  const answers = new LargeAnswers(Infinity);
  const encode = () => {
    order.push('answer');
    const start = performance.now();
    while (performance.now() - start < 1);
    return Buffer.alloc(1);
  };
  const reply = () => {
    const raw = Object.assign(new EventEmitter(), { destroyed: false });
    return { raw, type: () => ({ send: () => undefined }) } as unknown as FastifyReply;
  };
  setImmediate(() => order.push('other'));
  await Promise.all([answers.sendJson(reply(), encode), answers.sendJson(reply(), encode)]);
  expect(order).toEqual(['answer', 'other', 'answer']);
});
