import { spawnSync } from 'node:child_process';
import { expect, it, vi } from 'vitest';
import { manageHeapGrowth } from './heap-growth.js';

/** The flags that are set while the heap has these sizes, each for one check. */
function flagsFor(sizesInMiB: readonly number[], nodeOptions: readonly string[] = []): string[] {
  const flags: string[] = [];
  let bytes = 0;
  vi.useFakeTimers();
  try {
    manageHeapGrowth(
      nodeOptions,
      () => bytes,
      (flag) => void flags.push(flag),
    );
    for (const size of sizesInMiB) {
      bytes = size * 1024 * 1024;
      vi.advanceTimersToNextTimer();
    }
    return flags;
  } finally {
    vi.useRealTimers();
  }
}

it('the heap may grow further only while it is small', () => {
  expect(flagsFor([20, 100, 200, 500, 30])).toEqual([
    '--heap-growing-percent=300',
    '--heap-growing-percent=0',
    '--heap-growing-percent=300',
  ]);
});

it('no flag of V8 changes during the start', () => {
  expect(flagsFor([])).toEqual([]);
});

it('a heap growth from the command line of Node.js is kept', () => {
  expect(flagsFor([20, 200], ['--heap_growing_percent=50'])).toEqual([]);
});

it('this version of Node.js accepts the flag for heap growth while it runs', () => {
  const script = `v8.setFlagsFromString('${flagsFor([20]).join()}')`;
  const ended = spawnSync(process.execPath, ['-e', script], { encoding: 'utf8' });
  expect(ended.status).toBe(0);
  expect(ended.stderr).not.toContain('flag');
});
