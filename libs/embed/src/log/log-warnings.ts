import type { RaftNode } from '@quorate/raft';
import { clearInterval, setInterval } from '../real-timers.js';
import type { Log } from './log.js';

const checkIntervalMs = 1000;

/** Logs each warning when it begins to hold. */
export function logWarnings(
  node: RaftNode<unknown>,
  warnings: () => readonly string[],
  log: Log,
  ended: AbortSignal,
): void {
  let logged: readonly string[] = [];
  const timer = setInterval(() => {
    // A node that is catching up passes through members of the past.
    if (node.unreadiness !== null && node.status.configuration.members.length > 0) return;
    const present = warnings();
    for (const text of present) if (!logged.includes(text)) log.warn(text);
    logged = present;
  }, checkIntervalMs).unref();
  ended.addEventListener('abort', () => clearInterval(timer));
}
