import { getHeapStatistics, setFlagsFromString } from 'node:v8';

/** For a larger heap V8 decides by itself, so that a large store needs no more memory. */
const SMALL_HEAP_BYTES = 128 * 1024 * 1024;
/** The most that V8 would choose by itself. */
const SMALL_HEAP_PERCENT = 300;
const DECIDED_BY_V8 = 0;
const CHECK_MS = 1000;

/**
 * Lets a small heap grow further between two full garbage collections. The buffers of the Raft log count as growth,
 * although they are outside of the heap. So a busy node would collect about once a second, free almost nothing, and delay
 * its requests each time.
 *
 * Call it after the start. No flag changes during the call, because the build then stores the compiled functions, and V8
 * refuses functions that were stored with other flags.
 */
export function manageHeapGrowth(
  nodeOptions: readonly string[] = process.execArgv,
  usedBytes = () => getHeapStatistics().used_heap_size,
  setFlag = setFlagsFromString,
): void {
  if (nodeOptions.some((option) => /^--heap[-_]growing[-_]percent/.test(option))) return;
  let percent = DECIDED_BY_V8;
  setInterval(() => {
    const wanted = usedBytes() < SMALL_HEAP_BYTES ? SMALL_HEAP_PERCENT : DECIDED_BY_V8;
    if (wanted !== percent) setFlag(`--heap-growing-percent=${wanted}`);
    percent = wanted;
  }, CHECK_MS).unref();
}
