import { afterEach, expect, it, vi } from 'vitest';
import type { Cluster } from './cluster.js';
import { alone } from './side-by-side.js';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Measures a cluster that refuses writes until it is killed and restarted. Returns the result or the error. */
async function measureStuck(name: string): Promise<unknown> {
  let state = 'stuck';
  const cluster: Partial<Cluster> = {
    name,
    writeOnce: () => {
      vi.advanceTimersByTime(61_000);
      return state === 'healthy' ? Promise.resolve() : Promise.reject(new Error(state));
    },
    killAll: () => Promise.resolve(void (state = 'killed')),
    restartKilled: () => Promise.resolve(void (state = state === 'killed' ? 'healthy' : state)),
    pause: () => undefined,
    resume: () => undefined,
  };
  vi.useFakeTimers();
  return await alone(cluster as Cluster, () => Promise.resolve('measured')).catch(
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
    cause: { message: 'stuck' },
  });
});
