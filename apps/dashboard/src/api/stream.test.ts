import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { realBackend } from './real-backend.js';
import { openStream, type Stream } from './stream.js';

let stream: Stream;

beforeEach(() => vi.useFakeTimers());

afterEach(() => {
  stream.close();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

test('if the first attempt fails after the network is back, the next one follows soon', async () => {
  const attempt = vi.fn(() => Promise.reject(new TypeError('offline')));
  vi.stubGlobal('fetch', attempt);
  stream = openStream('http://localhost', '/', () => undefined);
  await vi.advanceTimersByTimeAsync(10_000);
  attempt.mockClear();

  window.dispatchEvent(new Event('online'));
  await vi.advanceTimersByTimeAsync(100);
  expect(attempt).toHaveBeenCalledTimes(2);
});

/** A browser hides the status of a redirect. */
const responseWith = (status: number | Response) =>
  status instanceof Response
    ? status
    : status === 302
      ? { type: 'opaqueredirect', status: 0, headers: new Headers() }
      : new Response(null, { status });

/** Returns the cause that a stream reports after seven seconds in which each connection attempt fails. */
async function causeOf(
  statusOf: (url: string, init: RequestInit) => number | Response,
  failure: 'error' | 'timeout' = 'error',
): Promise<unknown> {
  vi.stubGlobal('fetch', (url: string, init: RequestInit) =>
    Promise.resolve(responseWith(statusOf(url, init))),
  );
  const events = new EventEmitter();
  const error = Object.assign(
    new Error(failure),
    failure === 'error' && { type: 'TransportError' },
  );
  const connect = () =>
    setTimeout(() => events.emit('connect_error', error), failure === 'error' ? 0 : 2_000);
  const socket = Object.assign(events, { connect, close: vi.fn() });
  vi.spyOn(realBackend, 'socket').mockReturnValue(socket);
  const onLink = vi.fn();
  stream = openStream('http://localhost', '/health/live', onLink);
  await vi.advanceTimersByTimeAsync(7_000);
  expect(onLink.mock.lastCall?.[0]).toBe('closed');
  return onLink.mock.lastCall?.[2];
}

test.each([
  ['a node that loads its data is not taken for a proxy without WebSockets', 503, undefined],
  ['a node that serves, but gets no WebSocket, is behind such a proxy', 400, 'websocket'],
])('%s', async (_name, status, refusal) => {
  expect(await causeOf((url) => (url.endsWith('/health/live') ? 200 : status))).toBe(refusal);
});

test('sockets that time out are no evidence of a proxy', async () => {
  expect(await causeOf(() => 200, 'timeout')).toBeUndefined();
});

test('a node that needs five seconds for each response connects', async () => {
  const slowMs = 5_000;
  // Fake timers do not control the timer of `AbortSignal.timeout`.
  vi.spyOn(AbortSignal, 'timeout').mockImplementation((ms) => {
    const controller = new AbortController();
    setTimeout(() => controller.abort(new DOMException('', 'TimeoutError')), ms);
    return controller.signal;
  });
  const respond = (_url: string, { signal }: RequestInit) =>
    new Promise((resolve, reject) => {
      setTimeout(() => resolve(new Response()), slowMs);
      signal?.addEventListener('abort', () => reject(signal.reason as Error));
    });
  vi.stubGlobal('fetch', respond);
  vi.spyOn(realBackend, 'socket').mockImplementation((_url, { timeoutMs }) => {
    const events = new EventEmitter();
    const connect = () =>
      timeoutMs > slowMs
        ? setTimeout(() => events.emit('connect'), slowMs)
        : setTimeout(() => events.emit('connect_error', new Error('timeout')), timeoutMs);
    return Object.assign(events, { connect, close: vi.fn() });
  });
  const onLink = vi.fn();
  stream = openStream('http://localhost', '/health/live', onLink);
  await vi.advanceTimersByTimeAsync(2_000);
  expect(onLink.mock.lastCall?.[1]).toContain('within 2 s');
  await vi.advanceTimersByTimeAsync(15_000);
  expect(onLink).toHaveBeenLastCalledWith('open', null);
});

test("a slow response is no evidence that a node rejects the page's origin", async () => {
  const statusOf = (_url: string, { mode }: RequestInit) => {
    if (mode === 'cors') throw new DOMException('', 'TimeoutError');
    return 200;
  };
  expect(await causeOf(statusOf)).not.toBe('origin');
});

test('attempts that began before a node was ready do not count against a proxy', async () => {
  const readyAt = Date.now() + 6_000;
  const statusOf = (url: string) =>
    url.endsWith('/health/live') || Date.now() > readyAt ? 200 : 503;
  expect(await causeOf(statusOf)).toBeUndefined();
});

test("a supervisor that rejects the page's origin is not taken for a proxy without WebSockets", async () => {
  vi.stubGlobal('window', Object.assign(new EventTarget(), { origin: 'http://localhost' }));
  expect(await causeOf((_url, { method }) => (method === 'POST' ? 403 : 200))).toBe('origin');
});

test("a disconnect is reported with the node's reason for rejecting the connection", () => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response()));
  const socket = Object.assign(new EventEmitter(), { connect: vi.fn(), close: vi.fn() });
  vi.spyOn(realBackend, 'socket').mockReturnValue(socket);
  const onLink = vi.fn();
  stream = openStream('http://localhost', '/', onLink);
  socket.emit('refused', { event: 'connect', error: { message: '100 are open.' } });
  socket.emit('disconnect', 'io server disconnect');
  expect(onLink.mock.lastCall?.[1]).toMatch(/100 are open$/);
  socket.emit('connect');
  socket.emit('disconnect', 'ping timeout');
  expect(onLink.mock.lastCall?.[1]).toMatch(/ping timeout$/);
});

test('a node that is full is asked less and less often', async () => {
  vi.stubGlobal('fetch', () => Promise.resolve(new Response()));
  const events = new EventEmitter();
  const connect = vi.fn(() => {
    events.emit('connect');
    events.emit('refused', { event: 'connect', error: { message: '100 are open.' } });
    events.emit('disconnect', 'transport close');
  });
  vi.spyOn(realBackend, 'socket').mockReturnValue(
    Object.assign(events, { connect, close: vi.fn() }),
  );
  stream = openStream('http://localhost', '/', () => undefined);
  await vi.advanceTimersByTimeAsync(2_000);
  connect.mockClear();
  await vi.advanceTimersByTimeAsync(8_000);
  expect(connect).toHaveBeenCalledTimes(10);
});

test.each([
  ['a 401 of a proxy asks for a login', 401, 'login'],
  ['a 403 of a proxy asks for a login', 403, 'login'],
  ['a redirect of a proxy asks for a login', 302, 'login'],
  ['a stopped server behind a proxy asks for no login', 502, undefined],
])('%s', async (_name, status, refusal) => {
  vi.stubGlobal('window', Object.assign(new EventTarget(), { origin: 'http://localhost' }));
  expect(await causeOf(() => status)).toBe(refusal);
});

test("a supervisor's own 403 for a probe asks for no login", async () => {
  vi.stubGlobal('window', Object.assign(new EventTarget(), { origin: 'http://localhost' }));
  const body = {
    code: 'forbidden',
    message: '',
    outcome: 'not-applied',
    retryable: false,
    leader: null,
  };
  expect(await causeOf(() => Response.json(body, { status: 403 }))).toBe('origin');
});
