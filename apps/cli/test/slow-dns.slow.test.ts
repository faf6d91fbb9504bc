import dns from 'node:dns/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { quorateAt } from './quorate.js';

const never = () => new Promise<never>(() => undefined);
const found = () => Promise.resolve({ address: '127.0.0.1', family: 4 });

/** A node whose first response takes 5.5 s. */
function lateNode(_url: string, { signal }: RequestInit): Promise<Response> {
  return new Promise((resolve, reject) => {
    setTimeout(() => resolve(Response.json({ status: 'ok' })), 5500);
    signal?.addEventListener('abort', () => reject(new Error('aborted')));
  });
}

it.each([
  ['slow', [], 0],
  ['slow', ['--timeout', '5s'], 1],
  ['fast', [], 1],
])(
  'with a %s name server and a response after 5.5 s, health %j exits with %i',
  async (speed, args, code) => {
    vi.useFakeTimers();
    const lookup = vi.spyOn(dns, 'lookup').mockImplementation(speed === 'slow' ? never : found);
    vi.stubGlobal('fetch', lateNode);
    onTestFinished(() => {
      lookup.mockRestore();
      vi.unstubAllGlobals();
      vi.useRealTimers();
    });
    const outcome = quorateAt('http://n1.example', ['health', ...args]);
    await vi.advanceTimersByTimeAsync(20_000);
    expect(await outcome).toMatchObject({ code });
  },
);
