import type { ChildProcess } from 'node:child_process';
import { isWindows } from '@quorate/contract';

/**
 * On Windows, every signal kills. There, the node gets the signal's name as a message, and pauses by reading a byte from its
 * standard input: see stop-on-request.ts in the node.
 */
export function signalNode(
  child: ChildProcess | null,
  name: 'SIGTERM' | 'SIGSTOP' | 'SIGCONT',
): void {
  if (!isWindows()) child?.kill(name);
  else if (name === 'SIGCONT') child?.stdin?.write('\n');
  else child?.send(name, () => undefined);
}
