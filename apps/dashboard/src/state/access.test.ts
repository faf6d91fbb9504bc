import { afterEach, expect, test, vi } from 'vitest';
import { nodeToken } from '../api/node-token.js';
import { anyAnswer, request } from '../api/request.js';
import { Access } from './access.svelte.js';

afterEach(() => {
  vi.unstubAllGlobals();
  nodeToken.keep('');
});

test('after a refusal, the page asks once for a token, and sends it from then on', async () => {
  const access = new Access(vi.fn());
  const refusal = { code: 'unauthorized', message: '', outcome: 'not-applied', retryable: false };
  const tokens: unknown[] = [];
  vi.stubGlobal('fetch', (_url: string, { headers }: { headers: Record<string, string> }) => {
    tokens.push(headers.authorization);
    const isValid = headers.authorization === 'Bearer right';
    return Promise.resolve(
      isValid ? new Response() : Response.json({ ...refusal, leader: null }, { status: 401 }),
    );
  });
  const send = () => request({ id: 'n1', url: 'http://localhost' }, { path: '/status' }, anyAnswer);

  await expect(send()).rejects.toMatchObject({ status: 401 });
  expect(access.isAsking).toBe(true);
  access.cancel();
  await expect(send()).rejects.toMatchObject({ status: 401 });
  expect([access.isAsking, access.isRefused]).toEqual([false, true]);

  access.use('wrong');
  await expect(send()).rejects.toMatchObject({ status: 401 });
  expect(access.isAsking).toBe(true);
  access.use('right');
  nodeToken.refused('wrong', 'unauthorized');
  await send();
  expect([access.isAsking, access.isRefused]).toEqual([false, false]);
  expect(tokens).toEqual([undefined, undefined, 'Bearer wrong', 'Bearer right']);
  expect(sessionStorage.getItem('quorate.token')).toBe('right');
});
