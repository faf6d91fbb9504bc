import { afterEach, expect, test, vi } from 'vitest';
import { nodeToken } from '../api/node-token.js';
import { anyAnswer, request } from '../api/request.js';
import { Access } from './access.svelte.js';

afterEach(() => {
  vi.unstubAllGlobals();
  nodeToken.keep('');
});

test('after a refusal, the page asks once for a token, and sends it from then on', async () => {
  const access = new Access(vi.fn(), vi.fn());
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

test('the page starts over with another token, but not with the same one', () => {
  const [reconnect, startOver] = [vi.fn(), vi.fn()];
  const access = new Access(reconnect, startOver);
  for (const token of ['one', 'one', 'other', '']) access.use(token);
  expect([reconnect.mock.calls.length, startOver.mock.calls.length]).toEqual([1, 3]);
});

test.each([
  ['keeps its values if the nodes grant the same', 'admin', 0],
  ['starts over if the nodes grant something else', 'guest', 1],
])('after a new login in another tab, the page %s', (_, name, times) => {
  const startOver = vi.fn();
  const access = new Access(vi.fn(), startOver);
  nodeToken.accepted(null, { name: 'admin', role: 'reader', limits: null });
  nodeToken.refused(null, 'unauthorized');
  access.loggedIn();
  expect(access.isAsking).toBe(false);
  nodeToken.accepted(null, { name, role: 'reader', limits: null });
  expect(startOver).toHaveBeenCalledTimes(times);
});

test('a login in another tab replaces an entered token only if that token does not work', () => {
  const access = new Access(vi.fn(), vi.fn());
  access.use('own');
  access.loggedIn();
  expect(nodeToken.value).toBe('own');
  nodeToken.refused('own', 'unauthorized');
  access.loggedIn();
  expect([nodeToken.value, access.isAsking]).toEqual([null, false]);
});
