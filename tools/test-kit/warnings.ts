import { onTestFinished, vi } from 'vitest';

/** Collects the warnings of the process until the test ends. */
export function warnings(): unknown[] {
  const texts: unknown[] = [];
  const spy = vi.spyOn(process, 'emitWarning').mockImplementation((text) => texts.push(text));
  onTestFinished(() => spy.mockRestore());
  return texts;
}
