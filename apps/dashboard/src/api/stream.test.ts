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

test.each([
  ['a node that loads its data is not taken for a proxy without WebSockets', 503, undefined],
  ['a node that serves, but gets no WebSocket, is behind such a proxy', 400, 'websocket'],
])('%s', async (_name, status, refusal) => {
  vi.stubGlobal('fetch', (url: string) =>
    Promise.resolve(new Response(null, url.endsWith('/health/live') ? {} : { status })),
  );
  const events = new EventEmitter();
  const error = Object.assign(new Error('websocket error'), { type: 'TransportError' });
  const connect = () => events.emit('connect_error', error);
  const socket = Object.assign(events, { connect, close: vi.fn() });
  vi.spyOn(realBackend, 'socket').mockReturnValue(socket);
  const onLink = vi.fn();
  stream = openStream('http://localhost', '/health/live', onLink);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(onLink).toHaveBeenLastCalledWith('closed', expect.any(String), refusal);
});
