import { expect, onTestFinished, test, vi } from 'vitest';
import { retryWhileOpen } from './retry-while-open.js';

/** A change on this system that fails with the code at first. */
function failing(system: NodeJS.Platform, code: string, times: number) {
  vi.spyOn(process, 'platform', 'get').mockReturnValue(system);
  vi.spyOn(Atomics, 'wait').mockReturnValue('timed-out');
  onTestFinished(() => void vi.restoreAllMocks());
  return vi.fn(() => {
    if (times-- > 0) throw Object.assign(new Error(code), { code });
  });
}

test.each(['EPERM', 'EACCES', 'EBUSY', 'ENOTEMPTY'])('on Windows, retries after %s', (code) => {
  const change = failing('win32', code, 2);
  retryWhileOpen(change);
  expect(change).toHaveBeenCalledTimes(3);
});

test('on Windows, throws if the file stays open', () => {
  expect(() => retryWhileOpen(failing('win32', 'EPERM', Infinity))).toThrow('EPERM');
});

test.each([
  ['win32', 'ENOENT'],
  ['linux', 'EPERM'],
] as const)('on %s, does not retry after %s', (system, code) => {
  expect(() => retryWhileOpen(failing(system, code, 1))).toThrow(code);
});
