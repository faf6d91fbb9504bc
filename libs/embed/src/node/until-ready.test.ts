import { performance } from 'node:perf_hooks';
import { expect, it, onTestFinished, vi } from 'vitest';
import { embed } from '../embed.js';
import { untilReady } from './until-ready.js';

it('logs the first reason at once, and warns about each further one at most every five seconds', async () => {
  await using app = await embed({ inMemory: true });
  const reasons = ['first', 'early', 'late', 'too soon', 'late', 'next', null];
  const times = [0, 0, 5000, 6000, 20_000, 21_000, 21_000];
  let step = -1;
  const now = vi.spyOn(performance, 'now').mockImplementation(() => times[step] ?? 0);
  onTestFinished(() => now.mockRestore());
  const replica = {
    node: app.node,
    get unreadiness() {
      return reasons[++step] ?? null;
    },
  };
  const log = { info: vi.fn(), warn: vi.fn() };
  await untilReady(replica, log);
  expect(log.info.mock.calls).toEqual([['not ready yet: first']]);
  expect(log.warn.mock.calls).toEqual([['still not ready: late'], ['still not ready: next']]);
});

it('`ready` resolves on a node that lacks only its connection to the leader', async () => {
  await using app = await embed({ inMemory: true });
  await app.ready();
  const unreadiness = vi.spyOn(app.node, 'unreadiness', 'get').mockReturnValue('Cut off.');
  expect(app.unreadiness).toBe('Cut off.');
  await app.ready({ timeoutMs: 0 });
  app.announceStop();
  await expect(app.ready({ timeoutMs: 0 })).rejects.toThrow('is stopping');
  unreadiness.mockRestore();
});
