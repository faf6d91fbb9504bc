import { afterEach, expect, it, vi } from 'vitest';
import type { KvCluster, System } from './cluster.js';
import { keyRequests } from './key-requests.js';
import { alone } from './side-by-side.js';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Measures a cluster that refuses writes until it is killed and restarted. Returns the result or the error. */
async function measureStuck(name: System): Promise<unknown> {
  let state = 'stuck';
  const cluster: Partial<KvCluster> = {
    name,
    ...keyRequests,
    leaderUrl: () => Promise.resolve('http://leader'),
    killAll: () => Promise.resolve(void (state = 'killed')),
    restartKilled: () => Promise.resolve(void (state = state === 'killed' ? 'healthy' : state)),
    pause: () => undefined,
    resume: () => undefined,
  };
  vi.useFakeTimers();
  vi.spyOn(globalThis, 'fetch').mockImplementation(() => {
    vi.advanceTimersByTime(61_000);
    return Promise.resolve(new Response(state, { status: state === 'healthy' ? 200 : 503 }));
  });
  return await alone(cluster as KvCluster, () => Promise.resolve('measured')).catch(
    (error: unknown) => error,
  );
}

it('another system that takes no writes after a pause is restarted and measured, with a message', async () => {
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect(await measureStuck('etcd')).toBe('measured');
  expect(write).toHaveBeenCalledWith(expect.stringContaining('Restarting etcd'));
});

it('the benchmark fails with the last answer if Quorate takes no writes after a pause', async () => {
  expect(await measureStuck('quorate')).toMatchObject({
    cause: { message: 'http://leader answers 503: stuck' },
  });
});
