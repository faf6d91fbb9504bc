import { once } from 'node:events';
import { METHODS } from 'node:http';
import { connect, type AddressInfo, type Socket } from 'node:net';
import { text as allOf } from 'node:stream/consumers';
import { setImmediate as turn } from 'node:timers/promises';
import { OriginGuard } from '@quorate/http';
import { fastify, type FastifyInstance, type FastifyReply, type FastifyRequest } from 'fastify';
import {
  afterAll,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  onTestFinished,
  test,
  vi,
} from 'vitest';
import { AcceptFirst, createAdapter } from './adapter.js';
import { readBody } from './bodies.js';

/** More bytes than a connection buffers while its client reads nothing. */
const LARGE = 16 * 1024 * 1024;

const guard = new OriginGuard({ hosts: [], origins: [] });
const server = createAdapter(guard).getInstance<FastifyInstance>();
const echoed = vi.fn((body: unknown) => String(body));
const withBody = { config: { takesBody: true } };

/** Answers some turns later, like a write. */
async function echo(_request: FastifyRequest, reply: FastifyReply): Promise<string> {
  const answer = echoed(await readBody(reply.request));
  for (let turns = 0; turns < 3; turns++) await turn();
  return answer;
}

beforeAll(async () => {
  server.put('/echo', withBody, echo);
  server.put('/refused', withBody, (_request, reply) => reply.code(403).send());
  await server.listen({ port: 0, host: '127.0.0.1' });
});

beforeEach(() => void echoed.mockClear());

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

it.each([
  [500, 1000],
  [60_000, 100],
])(
  'pipelined requests of %i bytes are not read faster than they are answered',
  async (bytes, count) => {
    const accepted = once(server.server, 'connection') as Promise<[Socket]>;
    const socket = connectTo();
    const [incoming] = await accepted;
    const request = put('x'.repeat(bytes));
    let mostAhead = 0;
    onTestFinished(() => void echoed.mockReset());
    echoed.mockImplementation(() => {
      mostAhead = Math.max(
        mostAhead,
        incoming.bytesRead - echoed.mock.calls.length * request.length,
      );
      return '';
    });
    socket.end(request.repeat(count));
    expect((await allOf(socket)).match(/HTTP\/1\.1 200 /g)).toHaveLength(count);
    expect(mostAhead).toBeLessThan(200_000);
  },
);

it('a client that closes its sending side gets its answer', async () => {
  expect(await allOf(connectTo().end(put('last words')))).toMatch(/^HTTP\/1\.1 200 .*last words$/s);
});

it.each([
  ['is not HTTP', 'nonsense\r\n\r\n'],
  ['is incomplete', put('three').slice(0, -1)],
])('applied requests get their own answers, although the next one %s', async (_, broken) => {
  const answers = await allOf(connectTo().end(put('one') + put('two') + broken));
  expect(answers.match(/(?<=HTTP\/1\.1 )\d+/g)).toEqual(['200', '200', '400']);
  expect(echoed).toHaveBeenCalledTimes(2);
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
    impatient.put('/echo', withBody, echo);
    impatient.delete('/echo', () => echoed(''));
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

  it.each([
    ['PUT', 'body', -2],
    ['DELETE', 'body', -2],
    ['DELETE', 'header', 30],
  ])('never applies a %s whose %s is completed after its answer 408', async (method, _, cut) => {
    const accepted = once(impatient.server, 'connection') as Promise<[Socket]>;
    const socket = connectTo(impatient);
    socket.allowHalfOpen = true;
    const request = put('late').replace('PUT', method);
    socket.write(request.slice(0, cut));
    const [incoming] = await accepted;
    expect(String(await once(socket, 'data'))).toContain('"outcome":"not-applied"');
    socket.end(request.slice(cut));
    await once(incoming, 'close');
    expect(echoed).not.toHaveBeenCalled();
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

const CLIENTS = 50;

/** How many of 50 clients that connect at the same time were accepted before the first one got its answer. */
async function acceptedBeforeFirstAnswer(now: () => number): Promise<number> {
  const server = fastify({ forceCloseConnections: true });
  const arrivals = new AcceptFirst(server.server, now);
  server.addHook('preValidation', (_request, _reply, done) => arrivals.wait(done));
  let accepted = 0;
  const acceptedAtAnswer: number[] = [];
  server.server.on('connection', () => (accepted += 1));
  server.get('/', () => {
    acceptedAtAnswer.push(accepted);
    return 'answer';
  });
  await server.listen({ port: 0, host: '127.0.0.1' });
  const { port } = server.server.address() as AddressInfo;
  const clients = Array.from({ length: CLIENTS }, () => connect(port, '127.0.0.1'));
  await Promise.all(
    clients.map(async (client) => {
      client.write('GET / HTTP/1.1\r\nHost: localhost\r\n\r\n');
      await once(client, 'data');
      client.destroy();
    }),
  );
  await server.close();
  expect(acceptedAtAnswer).toHaveLength(CLIENTS);
  return acceptedAtAnswer[0]!;
}

test('clients that connect at the same time are all accepted before the first request is handled', async () => {
  expect(await acceptedBeforeFirstAnswer(() => 0)).toBe(CLIENTS);
});

test('requests wait at most 200 ms for clients that keep connecting', async () => {
  let time = 0;
  expect(await acceptedBeforeFirstAnswer(() => (time += 50))).toBeLessThan(10);
});
