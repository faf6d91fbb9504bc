import { once } from 'node:events';
import { METHODS } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { OriginGuard } from '@quorate/http';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createAdapter } from './adapter.js';
import { readBody } from './bodies/raw-body.js';

/** More bytes than a connection buffers while its client reads nothing. */
const LARGE = 16 * 1024 * 1024;

const guard = new OriginGuard({ hosts: [], origins: [] });
const server = createAdapter(guard).getInstance<FastifyInstance>();
const echoed = vi.fn((body: unknown) => String(body));
const withBody = { config: { takesBody: true } };
const echo = async (request: FastifyRequest) => echoed(await readBody(request));

beforeAll(async () => {
  server.put('/echo', withBody, echo);
  server.put('/refused', withBody, (_request, reply) => reply.code(403).send());
  await server.listen({ port: 0, host: '127.0.0.1' });
});

beforeEach(() => echoed.mockClear());

afterAll(() => server.close());

function put(body: string, header = ''): string {
  const length = `content-length: ${body.length}`;
  return `PUT /echo HTTP/1.1\r\nhost: localhost\r\n${length}\r\n${header}\r\n${body}`;
}

function connectTo(to = server): Socket {
  const { port } = to.server.address() as AddressInfo;
  return connect({ port, host: '127.0.0.1', noDelay: true }).setEncoding('latin1');
}

/** Receives data until the text ends with `end`, which is the end of the last answer. */
async function receiveUntil(socket: Socket, end: string): Promise<string> {
  let text = '';
  while (!text.endsWith(end)) text += String((await once(socket, 'data'))[0]);
  socket.destroy();
  return text;
}

describe('a request body', () => {
  it('is complete, even if it arrives in many pieces', async () => {
    const socket = connectTo();
    for (const piece of put('one two three').match(/.{1,7}/gs) ?? []) {
      socket.write(piece);
      await turn();
    }
    expect(await receiveUntil(socket, 'one two three')).toMatch(/^HTTP\/1\.1 200 /);
  });

  it('belongs to its own request when others follow on the same connection', async () => {
    const socket = connectTo();
    socket.write(put('one') + put('') + put('two') + put('three'));
    const answers = await receiveUntil(socket, 'three');
    expect(answers.match(/HTTP\/1\.1 200 /g)).toHaveLength(4);
    expect(echoed.mock.calls.map(([body]) => String(body))).toEqual(['one', '', 'two', 'three']);
  });

  it('of a refused request does not block the next request', async () => {
    const socket = connectTo();
    socket.write(put('x'.repeat(300_000)).replace('/echo', '/refused') + put('mine'));
    expect(await receiveUntil(socket, 'mine')).toMatch(/^HTTP\/1\.1 403 /);
    expect(echoed).toHaveBeenCalledOnce();
  });

  it('that is incomplete when the connection closes reaches no route', async () => {
    const accepted = once(server.server, 'connection') as Promise<[Socket]>;
    const socket = connectTo();
    socket.write(put('to be continued').slice(0, -5), () => socket.destroy());
    const [incoming] = await accepted;
    await once(incoming, 'close');
    expect(echoed).not.toHaveBeenCalled();
  });
});

it.each(server.supportedMethods.filter((method) => METHODS.includes(method)))(
  '%s with a body is answered, even if the route does not exist',
  async (method) => {
    const socket = connectTo();
    const header = 'content-type: application/json\r\nconnection: close\r\n';
    socket.write(put('{}', header).replace('PUT /echo', `${method} /nothing`));
    const [answer] = (await once(socket, 'data')) as [string];
    expect(answer).toMatch(/^HTTP\/1\.1 404 /);
    socket.destroy();
  },
);

it('a request is handled only after the client has read the answers to the previous ones', async () => {
  const handler = vi.fn((request: FastifyRequest) => Buffer.alloc(LARGE, request.url));
  const other = createAdapter(guard).getInstance<FastifyInstance>();
  other.get('/:number', handler);
  await other.listen({ port: 0, host: '127.0.0.1' });
  onTestFinished(() => other.close());
  const socket = connectTo(other);
  for (const path of ['/1', '/2', '/3']) {
    socket.write(`GET ${path} HTTP/1.1\r\nhost: localhost\r\n\r\n`);
  }
  await once(socket, 'readable');
  expect(handler).toHaveBeenCalledOnce();
  let received = 0;
  socket.on('data', (piece: string) => (received += piece.length));
  await vi.waitUntil(() => received > 3 * LARGE, { timeout: 60_000 });
  expect(handler.mock.calls.map(([{ url }]) => url)).toEqual(['/1', '/2', '/3']);
});

describe('a connection', () => {
  let impatient: FastifyInstance;

  beforeAll(async () => {
    impatient = createAdapter(guard, null, {
      requestMs: 100,
      silenceMs: 500,
      keepAliveSeconds: 72,
    }).getInstance<FastifyInstance>();
    impatient.get('/large', () => Buffer.alloc(64 * 1024 * 1024));
    await impatient.listen({ port: 0, host: '127.0.0.1' });
  });

  afterAll(() => impatient.close());

  it('is closed with 408 when a request takes too long to arrive', async () => {
    const socket = connectTo(impatient);
    socket.write(put('to be continued').slice(0, -5));
    const [answer] = (await once(socket, 'data')) as [string];
    expect(answer).toMatch(/^HTTP\/1\.1 408 /);
    expect(answer).toContain('"code":"request-timeout"');
    await once(socket, 'close');
  });

  it('is closed when its client does not read the answer', async () => {
    const accepted = once(impatient.server, 'connection') as Promise<[Socket]>;
    const socket = connectTo(impatient);
    socket.write('GET /large HTTP/1.1\r\nhost: localhost\r\n\r\n');
    const [incoming] = await accepted;
    await once(incoming, 'close');
    expect(incoming.bytesRead).toBeGreaterThan(0);
    socket.destroy();
  });
});
