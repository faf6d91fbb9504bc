import { setFlagsFromString } from 'node:v8';
import { expect, it } from 'vitest';
import { defaultLimits, defaultTiming } from '../../core/options.js';
import { Read } from './call.js';
import { OpenCalls } from './calls.js';

const limits = { ...defaultLimits, maxWaiting: 1000, maxUncommittedBytes: 1000 };
const needs = { consistency: 'linearizable', maxStaleMs: 0, minIndex: 0 } as const;
const terms = { timeoutMs: 1, deadline: 1, forward: true, signal: undefined };
const settle = { resolve: () => undefined, reject: () => undefined };

/** A call that keeps about 10 kB alive, like the call of a web request. */
function heavyCall(): Read {
  const held = Array<number>(1250).fill(0.5);
  return new Read(() => held, needs, terms, settle);
}

it('OpenCalls keeps no references to ended calls, so a minor garbage collection frees them', () => {
  // Each call survives one collection here, so optimized code would soon allocate all calls in the old generation.
  setFlagsFromString('--no-turbofan --no-maglev');
  const collect = globalThis.gc as (options: { type: 'minor' }) => void;
  const open = new OpenCalls<unknown>({ tuning: { timing: defaultTiming, limits } });
  // Move the list itself to the old generation, as in a process that has run for a while.
  let waiting = [heavyCall()];
  open.add(waiting[0]!);
  for (let time = 0; time < 3; time++) collect({ type: 'minor' });
  const before = process.memoryUsage().heapUsed;
  for (let round = 0; round < 100; round++) {
    const next = Array.from({ length: 64 }, heavyCall);
    for (const call of next) open.add(call);
    for (const call of waiting) open.close(call);
    waiting = next;
    collect({ type: 'minor' });
  }
  const grown = process.memoryUsage().heapUsed - before;
  expect(grown / 2 ** 20).toBeLessThan(8);
});
