import { isatty } from 'node:tty';
import type { HeldLock } from '@quorate/client';
import { isWindows } from '@quorate/contract';
import type { Context } from '../context.js';
import { CommandError } from '../errors.js';
import { exitCodeOfSignal, ProcessSession } from '../process-session.js';

/** The client aborts when a tenth of the TTL is left. The command may use half of that to stop. */
const graceShare = 0.05;
const stopSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT'] as const;
const handledSignals = [...stopSignals, 'SIGTSTP', 'SIGUSR1', 'SIGUSR2'] as const;

/** Runs a command under a lock, and ends with its exit code. */
export async function lock(
  context: Context,
  name: string,
  command: readonly string[],
  { ttl, wait, value }: { ttl: number; wait?: number; value?: string },
): Promise<void> {
  const waiting = new AbortController();
  let session: ProcessSession | undefined;
  const onSignal = (signal: NodeJS.Signals) => {
    // Ctrl-Z would stop the renewals, while the command runs on. A log rotation also sends SIGUSR1 to a standby.
    if (signal === 'SIGTSTP' || (signal === 'SIGUSR1' && !session)) return;
    if (session) session.signal(signal);
    else waiting.abort(new CommandError(exitCodeOfSignal(signal), 'The command was not started.'));
  };
  const onInterrupt = () => process.once('exit', endByInterrupt);
  const work = ({ signal, token }: HeldLock) => {
    session = new ProcessSession(command, {
      QUORATE_FENCE: `${name}:${token}`,
      QUORATE_FENCING_TOKEN: String(token),
    });
    return session.run(signal, ttl * graceShare, () =>
      context.printError(
        `quorate: The command has ended. The lock '${name}' is held until its other processes have ended.\n`,
      ),
    );
  };

  for (const signal of handledSignals) process.on(signal, onSignal);
  process.once('SIGINT', onInterrupt);
  try {
    const options = { ttlMs: ttl, waitMs: wait, value, signal: waiting.signal };
    const code = await context.client.lock(name, work, options);
    if (code !== 0) throw new CommandError(code, '');
  } catch (error) {
    waiting.signal.throwIfAborted();
    throw error;
  } finally {
    for (const signal of handledSignals) process.off(signal, onSignal);
    process.off('SIGINT', onInterrupt);
  }
}

/**
 * After Ctrl-C, bash continues its script unless the signal itself has ended the step. Without a terminal, a program has
 * sent the signal, and expects the exit code.
 */
function endByInterrupt(code: number): void {
  const hasTerminal = !isWindows() && [0, 1, 2].some(isatty);
  if (hasTerminal && code === exitCodeOfSignal('SIGINT')) process.kill(process.pid, 'SIGINT');
}
