import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import { deflateSync, gzipSync } from 'node:zlib';
import { listenOnFreePort } from '@quorate/test-kit';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Client } from '../client.js';
import { connectNode } from '../connect.js';

const written = { index: 1, term: 1 };
const found = { 'Quorate-Index': 3, 'quorate-created-index': 2, 'quorate-version': 1 };

async function serve(listener: RequestListener) {
  const server = createServer(listener);
  const port = await listenOnFreePort(server);
  onTestFinished(() => server.close().closeAllConnections());
  return { server, url: `http://127.0.0.1:${port}` };
}

type Handler = Record<
  'onConnect' | 'onHeaders' | 'onData' | 'onComplete' | 'onError',
  () => unknown
>;
type Dispatch = (request: { path: string; headers: object }, handler: Handler) => unknown;

/** Replaces the dispatcher as `setGlobalDispatcher` does. */
function intercept(interceptor: (next: Dispatch) => Dispatch): void {
  const name = Symbol.for('undici.globalDispatcher.1');
  // Node.js sets the dispatcher when it loads this class.
  new Headers().has('a');
  const before = Reflect.get(globalThis, name) as { dispatch: Dispatch };
  Reflect.set(globalThis, name, { dispatch: interceptor(before.dispatch.bind(before)) });
  onTestFinished(() => void Reflect.set(globalThis, name, before));
}

describe.each([
  ['set', (db: Client) => db.set('a', '1', { ifAbsent: true })],
  ['once', (db: Client) => db.once('a')],
  ['remove', (db: Client) => db.remove('a', { ifIndex: 7 })],
])('%s through a dispatcher that repeats failed requests', (_, write) => {
  it.each(['still listens', 'has stopped'])(
    'is sent once and is in doubt if the node %s',
    async (node) => {
      let arrived = 0;
      const { server, url } = await serve(({ socket }) => {
        arrived++;
        if (node === 'has stopped') server.close();
        socket.destroy();
      });
      intercept(
        (next) => (request, handler) =>
          next(request, { ...handler, onError: () => next(request, handler) }),
      );
      await expect(write(connectNode(url))).rejects.toMatchObject({ outcome: 'unknown' });
      expect(arrived).toBe(1);
    },
  );
});

it('an empty value is sent without a body, which undici 7 would never end over HTTP/2', async () => {
  const own = vi.fn<typeof fetch>().mockResolvedValue(Response.json(written));
  await connectNode('http://node', { fetch: own }).set('a', '');
  expect(own.mock.calls[0]?.[1]?.body).toBeNull();
});

it('a call uses the dispatcher that keeps the fetch of Node.js 26 on HTTP/1.1', async () => {
  const { url } = await serve((_, response) => response.end(JSON.stringify(written)));
  const [one, two] = [1, 2].map((version) => Symbol.for(`undici.globalDispatcher.${version}`));
  new Headers().has('a');
  const real = Reflect.get(globalThis, one!) as { dispatch: Dispatch };
  const passOn = vi.fn<Dispatch>(real.dispatch.bind(real));
  class Agent {
    dispatch(): void {
      throw new Error('This request could use HTTP/2.');
    }
  }
  class Dispatcher1Wrapper {
    readonly dispatch = passOn;
  }
  const before = Reflect.get(globalThis, two!) as unknown;
  Object.assign(globalThis, { [one!]: new Dispatcher1Wrapper(), [two!]: new Agent() });
  onTestFinished(() => void Object.assign(globalThis, { [one!]: real, [two!]: before }));
  expect(await connectNode(url).set('a', '1')).toEqual(written);
  expect(passOn).toHaveBeenCalledOnce();
});

it('a call uses a global fetch that was replaced, for as long as it is', async () => {
  const { url } = await serve((_, response) => response.end(JSON.stringify(written)));
  const db = connectNode(url);
  await db.set('a', '1');
  const mock = vi
    .spyOn(globalThis, 'fetch')
    .mockResolvedValue(Response.json({ index: 7, term: 7 }));
  onTestFinished(() => mock.mockRestore());
  expect(await db.set('a', '1')).toEqual({ index: 7, term: 7 });
  mock.mockRestore();
  expect(await db.set('a', '1')).toEqual(written);
});

describe('a call over HTTP', () => {
  const open = async (listener: RequestListener) => {
    const { server, url } = await serve(listener);
    return { server, url, db: connectNode(url) };
  };

  it.each([
    ['identity', (bytes: Uint8Array) => bytes],
    ['gzip', gzipSync],
    ['deflate', deflateSync],
  ])('reads a large value in the encoding %s', async (encoding, encode) => {
    const value = Uint8Array.from({ length: 200_000 }, (_, i) => i % 251);
    const { db } = await open((_, response) =>
      response.writeHead(200, { ...found, 'content-encoding': encoding }).end(encode(value)),
    );
    const entry = await db.getEntry('a');
    expect(entry).toMatchObject({ index: 3, createdIndex: 2, version: 1 });
    expect(Buffer.compare(entry!.bytes(), value)).toBe(0);
  });

  it('follows no redirect', async () => {
    const { db } = await open((_, response) => response.writeHead(307, { location: '/' }).end());
    await expect(db.set('a', '1')).rejects.toMatchObject({ code: 'not-a-node', status: 307 });
  });

  it.each<[string, RequestListener]>([
    ['before the answer', ({ socket }) => socket.end()],
    ['within the answer', ({ socket }, response) => response.write('{', () => socket.end())],
  ])('may have been applied if the connection closes %s', async (_, listener) => {
    const { db, url } = await open(listener);
    await expect(db.set('a', '1')).rejects.toMatchObject({
      code: 'unreachable',
      outcome: 'unknown',
      message: expect.stringContaining(`No response from ${url} (other side closed).`) as string,
    });
  });

  it('is not applied if the connection is refused', async () => {
    const { db, server } = await open(() => undefined);
    await once(server.close(), 'close');
    await expect(db.set('a', '1')).rejects.toMatchObject({
      code: 'unreachable',
      outcome: 'not-applied',
      cause: { cause: { code: 'ECONNREFUSED' } },
    });
  });

  it('closes its connection when it is aborted', async () => {
    const control = new AbortController();
    let closed: Promise<unknown> | undefined;
    const { db } = await open((_, response) => {
      closed = once(response, 'close');
      control.abort();
    });
    await expect(db.set('a', '1', { signal: control.signal })).rejects.toMatchObject({
      code: 'aborted',
      outcome: 'unknown',
    });
    await closed;
  });
});
