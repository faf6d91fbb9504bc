import { loginHeader } from '@quorate/contract';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { loginKey } from './login.js';
import { nodeToken } from './node-token.js';
import { realBackend } from './real-backend.js';
import { readText } from './request.js';

const page = 'http://localhost:8080/quorate/';
const secret = 'secret_of_the_link';

/** Each address, and whether it leads to the supervisor that has served the page. */
const servers = [
  [`${page}nodes/n1`, true],
  ['http://localhost:8000', false],
  ['http://localhost:8080/other', false],
] as const;

beforeEach(() => {
  vi.stubGlobal('location', new URL(page));
  vi.stubGlobal('window', { localStorage: { getItem: (key: string) => stored.get(key) } });
  const stored = new Map([[loginKey(), secret]]);
  vi.stubGlobal('fetch', (_url: string, { headers }: RequestInit) =>
    Promise.resolve(Response.json(headers)),
  );
});
afterEach(() => void vi.unstubAllGlobals());

async function headersSentTo(url: string): Promise<Record<string, string>> {
  return JSON.parse(await readText(`${url}/metrics`)) as Record<string, string>;
}

test.each(servers)('a request to %s has the login: %s', async (url, hasLogin) => {
  expect((await headersSentTo(url))[loginHeader]).toBe(hasLogin ? secret : undefined);
});

test.each(servers)('a socket to %s has the login: %s', (url, hasLogin) => {
  const socket = realBackend.socket(url, { timeoutMs: 1000, token: () => null });
  const { opts } = Reflect.get(socket, 'io') as { opts: { protocols?: string[] } };
  expect(String(opts.protocols).includes(secret)).toBe(hasLogin);
});

test("a node's metrics are read with an entered token", async () => {
  nodeToken.keep('entered');
  onTestFinished(() => nodeToken.keep(''));
  const headers = await headersSentTo('http://localhost:8000');
  expect(headers.authorization).toBe('Bearer entered');
});
