import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { callbackify, promisify } from 'node:util';
import { onTestFinished, vi } from 'vitest';

/** Intercepts a system call until the test ends. The returned mock makes the real call, unless the test changes it. */
export function spyOnSync(name: 'fsync' | 'fdatasync') {
  const sync = vi.fn<(fd: number) => Promise<void>>(promisify(fs[name]));
  const spy = vi.spyOn(fs, name).mockImplementation(callbackify((fd: number) => sync(fd)));
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
  });
  return sync;
}
