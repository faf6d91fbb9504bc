import { once } from 'node:events';
import { get, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import express, { type RequestHandler, Router } from 'express';
import { beforeAll } from 'vitest';

type Answer = Pick<IncomingMessage, 'statusCode' | 'headers'> & { body: string };

/** Starts Express for the tests of a file. The result sends one request over HTTP, which the given handlers answer. */
export function oneServer(): (handlers: RequestHandler[], cookie?: string) => Promise<Answer> {
  const waiting = new Map<string, Router>();
  let server: Server;
  let requests = 0;
  beforeAll(async () => {
    server = express()
      .use((request, response, next) => waiting.get(request.url)!(request, response, next))
      .listen(0, '127.0.0.1');
    await once(server, 'listening');
    return () => server.close().closeAllConnections();
  });
  return async (handlers, cookie = '') => {
    const path = `/${requests++}`;
    waiting.set(path, Router().use(handlers));
    const { port } = server.address() as AddressInfo;
    const request = get({ host: '127.0.0.1', port, path, headers: { cookie } });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    waiting.delete(path);
    const { statusCode, headers } = response;
    return { statusCode, headers, body: await text(response) };
  };
}
