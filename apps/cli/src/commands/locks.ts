import type { HeldLock } from '@quorate/client';
import { printable } from '@quorate/client/transfer';
import { LockList } from '@quorate/contract';
import { allPages } from '../all-pages.js';
import { type Context, show, showChange } from '../context.js';
import { CommandError } from '../errors.js';
import { exitCodeOfSignal, ProcessSession } from '../lock/process-session.js';
import { table } from '../output/table.js';

/** The client aborts when a tenth of the TTL is left. The command may use half of that to stop. */
const graceShare = 0.05;
const handledSignals = ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGTSTP'] as const;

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
    // Ctrl-Z would stop the renewals, while the command runs on.
    if (signal === 'SIGTSTP') return;
    if (session) session.signal(signal);
    else waiting.abort(new CommandError(exitCodeOfSignal(signal), 'The command was not started.'));
  };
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
  try {
    const options = { ttlMs: ttl, waitMs: wait, value, signal: waiting.signal };
    const code = await context.client.lock(name, work, options);
    if (code !== 0) throw new CommandError(code, '');
  } catch (error) {
    waiting.signal.throwIfAborted();
    throw error;
  } finally {
    for (const signal of handledSignals) process.off(signal, onSignal);
  }
}

export async function listLocks(context: Context, prefix = ''): Promise<void> {
  const locks = await allPages(context.client, { path: '/locks', query: { prefix } }, LockList);
  const rows = locks.map(({ name, token, lease, waiters, value, encoding }) =>
    [name, token, lease, waiters, encoding === 'utf8' ? value : `base64:${value}`].map((cell) =>
      printable(String(cell)),
    ),
  );
  await show(context, { locks }, table(['LOCK', 'TOKEN', 'LEASE', 'WAITERS', 'VALUE'], rows));
}

export async function unlock(
  context: Context,
  name: string,
  { ifToken }: { ifToken?: number },
): Promise<void> {
  const answer = await context.client.unlock(name, ifToken === undefined ? {} : { ifToken });
  await showChange(context, answer, answer.existed ? 'unlocked' : 'there was no such holder');
}
