import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished, vi } from 'vitest';

/** Enables fake timers until the test ends, and runs the polls of `watchFile` on them, which Node.js does in native code. */
export function fakeFilePolls(): void {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] });
  const poll = (path: string, { interval }: { interval: number }, listener: () => void) => {
    let known = fs.readFileSync(path, 'utf8');
    setInterval(() => {
      const text = fs.readFileSync(path, 'utf8');
      if (text !== known) listener();
      known = text;
    }, interval);
  };
  const spy = vi.spyOn(fs, 'watchFile').mockImplementation(poll as never);
  syncBuiltinESMExports();
  onTestFinished(() => {
    spy.mockRestore();
    syncBuiltinESMExports();
    vi.useRealTimers();
  });
}
