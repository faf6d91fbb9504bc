import { pause } from '../time/pause.js';

export async function pauseUntil(time: number, signal: AbortSignal | undefined): Promise<void> {
  const ms = time - performance.now();
  if (ms > 0) await pause(ms, { signal });
}
