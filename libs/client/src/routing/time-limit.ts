import { maxTimeoutMs } from '../time/pause.js';

/** One time limit for several calls in a row. Each use gives the options of a call, with the time that is left. */
export type TimeLimit = () => { readonly timeoutMs: number };

export function timeLimit(ms: number): TimeLimit {
  const end = performance.now() + Math.min(ms, maxTimeoutMs);
  return () => ({ timeoutMs: Math.max(Math.round(end - performance.now()), 1) });
}
