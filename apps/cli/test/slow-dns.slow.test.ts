import dns from 'node:dns/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { quorateAt } from './quorate.js';

const never = () => new Promise<never>(() => undefined);
const found = () => Promise.resolve({ address: '127.0.0.1', family: 4 });
const silent = (_url: string, { signal }: RequestInit) =>
  new Promise((_, reject) => signal?.addEventListener('abort', () => reject(new Error('aborted'))));

it.each([
  ['slow', [], 15_000],
  ['slow', ['--timeout', '3s'], 3000],
  ['fast', [], 5000],
])('with a %s name server, health %j waits for %i ms', async (speed, args, timeoutMs) => {
  vi.useFakeTimers();
  const lookup = vi.spyOn(dns, 'lookup').mockImplementation(speed === 'slow' ? never : found);
  vi.stubGlobal('fetch', silent);
  onTestFinished(() => {
    lookup.mockRestore();
    vi.unstubAllGlobals();
    vi.useRealTimers();
  });
  const outcome = quorateAt('http://n1.example', ['health', ...args]);
  await vi.advanceTimersByTimeAsync(20_000);
  const { code, errors } = await outcome;
  expect(code).toBe(1);
  expect(errors).toContain(` ${timeoutMs} ms`);
});
