import type { ChildProcess } from 'node:child_process';
import { on } from 'node:events';

/** Asks children/pause-meter.ts in this process for the longest delay since the previous call, in ms. */
export async function longestPauseOf(process: ChildProcess): Promise<number> {
  const messages = on(process, 'message', { signal: AbortSignal.timeout(10_000) });
  process.send('pause');
  // Node.js keeps messages until there is a listener, so the `ready` of a node's start may come first.
  for await (const [message] of messages as AsyncIterable<[unknown]>) {
    if (typeof message === 'number') return message;
  }
  throw new Error('the process did not report its longest pause');
}
