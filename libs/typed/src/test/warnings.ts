import { onTestFinished, vi } from 'vitest';

/** Keeps the warnings of this test from the console. */
export function expectWarnings() {
  const warned = vi.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
  onTestFinished(() => warned.mockRestore());
  return warned;
}
