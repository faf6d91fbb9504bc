import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { CommandError, hasCode, messageOf } from '../errors.js';

const hasGroups = process.platform !== 'win32';

/** As a shell reports it. */
export function exitCodeOfSignal(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}

/** A command with the processes that it starts. A signal to a script alone would leave its programs running. */
export class ProcessGroup {
  readonly #child: ChildProcess;

  constructor([file = '', ...args]: readonly string[], env: NodeJS.ProcessEnv) {
    this.#child = spawn(file, args, {
      stdio: 'inherit',
      detached: hasGroups,
      env: { ...process.env, ...env },
    });
  }

  /** Resolves with the exit code of the command. When `stop` aborts, all processes get SIGTERM, and then SIGKILL. */
  async run(stop: AbortSignal, graceMs: number): Promise<number> {
    let killAt = Infinity;
    let killer: NodeJS.Timeout | undefined;
    const end = () => {
      this.signal('SIGTERM');
      killAt = performance.now() + graceMs;
      killer = setTimeout(() => this.signal('SIGKILL'), graceMs);
    };
    stop.addEventListener('abort', end);
    try {
      const [code, signal] = (await once(this.#child, 'exit')) as [number | null, NodeJS.Signals];
      // The programs of a script may outlive it. No event reports their end.
      while (stop.aborted && this.signal(0) && performance.now() < killAt) await pause(20);
      if (stop.aborted) this.signal('SIGKILL');
      return code ?? exitCodeOfSignal(signal);
    } catch (cause) {
      const message = `The command cannot be started (${messageOf(cause)}).`;
      throw new CommandError(hasCode(cause, 'ENOENT') ? 127 : 126, message, { cause });
    } finally {
      stop.removeEventListener('abort', end);
      clearTimeout(killer);
    }
  }

  /** Returns whether any process has received the signal. 0 only checks that. */
  signal(signal: NodeJS.Signals | 0): boolean {
    const { pid } = this.#child;
    try {
      return pid !== undefined && process.kill(hasGroups ? -pid : pid, signal);
    } catch {
      return false;
    }
  }
}
