import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { setTimeout as pause } from 'node:timers/promises';
import { CommandError, hasCode, messageOf } from '../errors.js';
import { SessionMembers } from './session-members.js';

/** No event reports the end of a process that is not a child. */
const pollMs = 20;
/** Processes that outlive the command for this long are reported. */
const noticeMs = 1000;

/** As a shell reports it. */
export function exitCodeOfSignal(signal: NodeJS.Signals): number {
  return 128 + constants.signals[signal];
}

/** A command with the processes that it starts. A signal to a script alone would leave its programs running. */
export class ProcessSession {
  readonly #child: ChildProcess;
  /** null while there is no process. Its id may then belong to another one. */
  #members: SessionMembers | null;
  #isKilled = false;

  constructor([file = '', ...args]: readonly string[], env: NodeJS.ProcessEnv) {
    this.#child = spawn(file, args, {
      stdio: 'inherit',
      detached: process.platform !== 'win32',
      env: { ...process.env, ...env },
    });
    this.#members = this.#child.pid === undefined ? null : new SessionMembers(this.#child.pid);
  }

  /**
   * Resolves with the exit code of the command, when all processes have ended. When `stop` aborts, they get SIGTERM,
   * and then SIGKILL.
   * @param onOutlived is called if other processes run on after the command
   */
  async run(stop: AbortSignal, graceMs: number, onOutlived: () => void): Promise<number> {
    let killer: NodeJS.Timeout | undefined;
    let notice: NodeJS.Timeout | undefined;
    const end = () => {
      this.signal('SIGTERM');
      killer = setTimeout(() => this.#kill(), graceMs);
    };
    stop.addEventListener('abort', end);
    try {
      const code = await this.#exitCode();
      notice = setTimeout(() => stop.aborted || onOutlived(), noticeMs);
      // SIGKILL does not reach a process of another user, which could then delay the report of the loss for ever.
      while (!this.#isKilled && this.#members?.isAnyRunning() === true) await pause(pollMs);
      return code;
    } finally {
      this.#members = null;
      stop.removeEventListener('abort', end);
      clearTimeout(killer);
      clearTimeout(notice);
    }
  }

  signal(signal: NodeJS.Signals): void {
    this.#members?.signal(signal);
  }

  #kill(): void {
    this.signal('SIGKILL');
    this.#isKilled = true;
  }

  async #exitCode(): Promise<number> {
    try {
      const [code, signal] = (await once(this.#child, 'exit')) as [number | null, NodeJS.Signals];
      return code ?? exitCodeOfSignal(signal);
    } catch (cause) {
      const message = `The command cannot be started (${messageOf(cause)}).`;
      throw new CommandError(hasCode(cause, 'ENOENT') ? 127 : 126, message, { cause });
    }
  }
}
