import { once } from 'node:events';
import { createServer } from 'node:http';
import { listenOnFreePort } from '@quorate/test-kit';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Endpoint } from './endpoint.js';
import { RequestDeadline } from './request-deadline.js';
import { Tokens } from './tokens.js';

it("the application's lookups extend only the deadline of a request that has no connection", async () => {
  const silent = createServer(() => undefined);
  const url = `http://localhost:${await listenOnFreePort(silent)}`;
  const resources = vi.spyOn(process, 'getActiveResourcesInfo');
  resources.mockReturnValue(['GetAddrInfoReqWrap']);
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  const [sent, unsent] = [new AbortController(), new AbortController()];
  const deadlines = [sent, unsent].map(
    (control) => new RequestDeadline(url, control.signal, 2000, () => control.abort(), vi.fn()),
  );
  onTestFinished(() => {
    for (const deadline of deadlines) deadline.stop();
    vi.useRealTimers();
    resources.mockRestore();
    silent.close().closeAllConnections();
  });
  const endpoint = new Endpoint(url, { tokens: new Tokens(undefined) });
  endpoint.send({ path: '/status' }, sent.signal).catch(() => undefined);
  await once(silent, 'request');

  await vi.advanceTimersByTimeAsync(2000);
  expect([sent.signal.aborted, unsent.signal.aborted]).toEqual([true, false]);
});
