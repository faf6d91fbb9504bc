import fastifyCookie from '@fastify/cookie';
import fastifySession from '@fastify/session';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import fastify, { type FastifyInstance } from 'fastify';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sessionStore } from '../index.js';
import { runSample } from '../test/samples.js';

const newClient = oneNode();

it.each([
  ['over HTTP in development', undefined, 'http', false],
  ['with a secure cookie in production, behind a trusted proxy', 'production', 'https', true],
])("the manual's Fastify server keeps a session %s", async (_how, mode, protocol, secure) => {
  vi.stubEnv('NODE_ENV', mode);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { server } = await runSample<{ server: FastifyInstance }>('stores.md', ['server'], {
    db: newClient(),
    fastify: () => fastify({ trustProxy: secure }),
    fastifyCookie,
    fastifySession,
    sessionStore,
  });
  onTestFinished(() => server.close());
  server.get('/', ({ session }) => (session.visits = (session.visits ?? 0) + 1));

  const headers = { 'x-forwarded-proto': protocol };
  const [cookie] = (await server.inject({ url: '/', headers })).cookies;
  expect(cookie?.secure ?? false).toBe(secure);
  const second = await server.inject({
    url: '/',
    headers,
    cookies: { sessionId: cookie?.value ?? '' },
  });
  expect(second.body).toBe('2');
});
