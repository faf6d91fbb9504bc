import { expect, onTestFinished, test, vi } from 'vitest';
import { anyAnswer, clientOptions, request } from './request.js';

test('reads that hang at one node leave connections for writes and for other nodes', async () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  const [paused, other] = ['http://localhost/nodes/n1', 'http://localhost/nodes/n2'];
  let fail = (_error: Error): void => undefined;
  const hanging = new Promise<Response>((_resolve, reject) => (fail = reject));
  let sent = 0;
  vi.stubGlobal('location', { href: 'http://localhost/' });
  vi.stubGlobal('fetch', (url: string, { method }: RequestInit) => {
    if (url === other || method === 'PUT') return Promise.resolve(new Response());
    sent += 1;
    return hanging;
  });
  const send = (url: string, method = 'GET') => clientOptions(url).fetch(url, { method });

  const reads = Promise.allSettled(Array.from({ length: 10 }, () => send(paused)));
  await Promise.all([send(other), send(paused, 'PUT')]);
  expect(sent).toBe(3);
  fail(new Error('timeout'));
  await reads;
  expect(sent).toBe(10);
});

test("an import that hangs at its node leaves one of the browser's six connections to find another", async () => {
  onTestFinished(() => void vi.unstubAllGlobals());
  const [paused, other] = ['http://localhost/nodes/n1', 'http://localhost/nodes/n2'];
  let fail = (_error: Error): void => undefined;
  const hanging = new Promise<Response>((_resolve, reject) => (fail = reject));
  const sent: string[] = [];
  vi.stubGlobal('location', { href: 'http://localhost/' });
  vi.stubGlobal('fetch', (url: string) => {
    sent.push(url);
    return hanging;
  });
  const client = clientOptions(paused);

  const requests = Array.from({ length: 4 }, () => [
    client.fetch(`${paused}/batch`, { method: 'POST' }),
    client.fetch(`${paused}/status`, {}),
  ]).flat();
  const ended = Promise.allSettled([...requests, client.fetch(`${other}/status`, {})]);
  expect(sent.slice(5)).toEqual([`${other}/status`]);
  fail(new Error('timeout'));
  await ended;
});

test.each([
  [401, 'reload the page to sign in'],
  [413, 'A proxy limits the size'],
])("a proxy's %i is not blamed on the node", async (status, advice) => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('location', { href: 'http://localhost/' });
  vi.stubGlobal('fetch', () => Promise.resolve(new Response('', { status })));
  const sent = request({ id: 'n1', url: 'http://n1' }, { method: 'POST', path: '/txn' }, anyAnswer);
  await expect(sent).rejects.toThrow(advice);
});
