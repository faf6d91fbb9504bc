import { execFile, fork, type ChildProcess } from 'node:child_process';
import { promisify, stripVTControlCharacters } from 'node:util';
import {
  isWindows,
  maxLogLines,
  type NodeLog,
  type NodeProcess as Description,
  type ProcessState,
} from '@quorate/contract';
import type { ClientToken } from '@quorate/system';
import type { Place } from '../data/place.js';
import { clusterIdIn } from '../data/volume.js';
import { messageOf, SupervisorError } from '../errors.js';
import { NodeClient } from './node-client.js';
import { signalNode } from './signal-node.js';

/** Number of log lines in a description. Descriptions are sent to every open dashboard after each change. */
const shownLines = 200;
/** Milliseconds for a started node to answer. */
const startMs = 30_000;
/** Milliseconds from SIGTERM to SIGKILL. */
const stopMs = 5000;
/** Milliseconds for a killed process to end. It may first have to finish a disk operation in the kernel. */
const killMs = 10_000;

export interface NodeProcessInit {
  place: Place;
  /** Path of the program. It runs with the same Node.js as the supervisor. */
  script: string;
  /** The host in the URLs that users and the dashboard get. */
  linkHost: string;
  /** Sent with requests to the node; null for none. */
  token: ClientToken;
  /** The directory of its data. */
  volume: string;
  /** The environment of the next process. */
  env: () => NodeJS.ProcessEnv;
  /** Throws if no process may start now. */
  checkStart: () => void;
  /** Called after each change: of the state, or only of the log. */
  changed: (what: 'state' | 'log') => void;
}

/**
 * One node's process:
 *
 *     exited → starting → running ⇄ paused
 *        ↑        └──────────┴────────┴──→ stopping ─┐
 *        └───────────────────────────────────────────┘
 *
 * A node that ends unexpectedly is `exited` too. It is not restarted, so that the operator can find out why.
 * Actions may be called in every state. An action that would change nothing is ignored, and an action that the state
 * does not allow throws `conflict`.
 */
export class NodeProcess {
  readonly place: Place;
  readonly client: NodeClient;
  /** See `NodeProcess` in the contract. */
  wipedAt: number | undefined;
  readonly #init: NodeProcessInit;
  readonly #log = new LogTail();
  readonly #conditions = new Conditions();
  #state: ProcessState = 'exited';
  #child: ChildProcess | null = null;
  #serves = false;
  /** Why the latest process did not start, if it has reported a cause. */
  #startFailure: string | null = null;
  #stopAsked = false;
  #retired = false;
  #starts = 0;
  #startedAt: number | null = null;
  #exitCode: number | null = null;
  #exitSignal: string | null = null;

  constructor(init: NodeProcessInit) {
    this.#init = init;
    this.place = init.place;
    this.client = new NodeClient(init.place.id, init.linkHost, init.place.httpPort, init.token);
  }

  get id(): string {
    return this.place.id;
  }

  get state(): ProcessState {
    return this.#state;
  }

  get pid(): number | null {
    return this.#child?.pid ?? null;
  }

  /** Whether the last process ended without a request to stop it. */
  get crashed(): boolean {
    return this.#state === 'exited' && this.#starts > 0 && !this.#stopAsked;
  }

  get removed(): boolean {
    return this.place.membership?.removed === true;
  }

  /** The cluster whose data the volume holds; null for an empty volume, undefined for an unreadable one. */
  get clusterId(): string | null | undefined {
    return clusterIdIn(this.#init.volume);
  }

  describe(): Description {
    return {
      id: this.id,
      state: this.#state,
      pid: this.pid,
      url: this.client.url,
      httpPort: this.place.httpPort,
      raftPort: this.place.raftPort,
      startedAt: this.#startedAt,
      restarts: Math.max(0, this.#starts - 1),
      exitCode: this.#exitCode,
      exitSignal: this.#exitSignal,
      log: this.#log.last(shownLines).lines,
      ...(this.removed && { removed: true }),
      clusterId: this.clusterId,
      wipedAt: this.wipedAt,
    };
  }

  /** The last lines that the node printed, at most `lines`. */
  log(lines: number): NodeLog {
    return this.#log.last(lines);
  }

  /** The exit code or signal, and the last log lines. */
  exitReport(): string {
    const how = this.#exitSignal ? `by ${this.#exitSignal}` : `with code ${this.#exitCode ?? '?'}`;
    const words = this.#log.last(10).lines.map((line) => `\n    ${line}`);
    return `${this.id} ended ${how}${words.length > 0 ? '; its last lines:' : ''}${words.join('')}`;
  }

  /** Starts the process. Resolves when the node accepts requests. */
  async start(): Promise<void> {
    if (this.#retired) throw new SupervisorError('shutting-down', 'The supervisor is stopping.');
    this.#init.checkStart();
    if (this.#state === 'paused' || this.#state === 'stopping') throw this.#conflict('start');
    if (this.#state === 'exited') this.#spawn();
    if (!(await this.#conditions.until(() => this.#state !== 'starting', startMs))) {
      throw new SupervisorError(
        'node-timeout',
        `${this.id} (pid ${this.pid ?? '?'}) runs, but does not serve on port ` +
          `${this.place.httpPort} after ${startMs / 1000} s. It may still be loading its data: see its log.`,
        { outcome: 'unknown' },
      );
    }
    if (this.crashed) {
      const cause = this.#startFailure;
      const message = cause === null ? this.exitReport() : `${this.id} did not start: ${cause}`;
      throw new SupervisorError('node-exited', message, { outcome: 'unknown' });
    }
    if (this.#stopAsked) {
      const message = `${this.id} cannot start: another request has stopped its new process.`;
      throw new SupervisorError('conflict', message, { outcome: 'unknown', retryable: true });
    }
  }

  /** Sends SIGTERM, and SIGKILL if the process has not ended after 5 seconds. */
  async stop(): Promise<void> {
    const child = this.#child;
    if (!child) return;
    if (!this.#stopAsked) {
      this.#askedToStop();
      signalNode(child, 'SIGTERM');
      signalNode(child, 'SIGCONT');
    }
    if (!(await this.#conditions.until(() => this.#child !== child, stopMs))) child.kill('SIGKILL');
    await this.#gone(child);
  }

  /** Sends SIGKILL. */
  async kill(): Promise<void> {
    const child = this.#child;
    if (!child) return;
    this.#askedToStop();
    child.kill('SIGKILL');
    await this.#gone(child);
  }

  /** Sends SIGSTOP: the process keeps its connections, but does not run. */
  pause(): void {
    if (this.#state === 'paused') return;
    if (this.#state !== 'running' && this.#state !== 'starting') throw this.#conflict('pause');
    signalNode(this.#child, 'SIGSTOP');
    this.#to('paused');
  }

  /** Sends SIGCONT to a paused process. */
  resume(): void {
    if (this.#state === 'running' || this.#state === 'starting') return;
    if (this.#state !== 'paused') throw this.#conflict('resume');
    signalNode(this.#child, 'SIGCONT');
    this.#to(this.#serves ? 'running' : 'starting');
  }

  async restart(): Promise<void> {
    await this.stop();
    try {
      await this.start();
    } catch (error) {
      if (!(error instanceof SupervisorError)) throw error;
      // The node was stopped, so this request has changed something.
      throw new SupervisorError(error.code, error.message, {
        ...error.details,
        outcome: 'unknown',
      });
    }
  }

  /** Stops the process, and prevents that it is started again. */
  async retire(): Promise<void> {
    this.#retired = true;
    await this.stop();
  }

  /**
   * Runs a command of the node's program on its volume, and returns the report. The node must be stopped.
   * @throws Error with the command's own message
   */
  async runOffline(args: readonly string[], signal: AbortSignal): Promise<unknown> {
    const { script, env } = this.#init;
    try {
      const command = [script, ...args, '--json'];
      const { stdout } = await promisify(execFile)(process.execPath, command, {
        env: env(),
        signal,
      });
      return JSON.parse(stdout);
    } catch (cause) {
      const { stderr = '' } = cause as { stderr?: string };
      throw new Error(stderr.trim() || messageOf(cause), { cause });
    }
  }

  #spawn(): void {
    // The node sends one message over the IPC channel: that it accepts requests, or why it did not start. When the
    // channel closes, the node knows that the supervisor has ended.
    const child = fork(this.#init.script, [], {
      env: { ...this.#init.env(), QUORATE_SUPERVISED: 'on' },
      execArgv: [],
      stdio: [isWindows() ? 'pipe' : 'ignore', 'pipe', 'pipe', 'ipc'],
    });
    // A write fails if the process has just ended, which `close` reports.
    child.stdin?.on('error', () => undefined);
    this.#child = child;
    this.#starts += 1;
    this.#serves = false;
    this.#startFailure = null;
    this.#stopAsked = false;
    this.#startedAt = Date.now();
    this.#exitCode = null;
    this.#exitSignal = null;
    for (const stream of [child.stdout, child.stderr]) {
      stream?.setEncoding('utf8').on('data', (chunk: string) => {
        this.#log.take(chunk);
        this.#init.changed('log');
      });
    }
    // Not `exit`, because the last log lines may still be in the pipe then.
    child.once('close', (code, signal) => {
      this.#ended(child, code, signal);
    });
    child.once('error', (error) => {
      this.#log.add(`the process could not be started: ${error.message}`);
      if (child.pid === undefined) this.#ended(child, null, null);
    });
    // Below `node --watch`, Node.js sends its own messages on this channel too.
    child.on('message', (message: 'ready' | { readonly startFailure?: string } | null) => {
      if (this.#child !== child) return;
      if (message !== 'ready') {
        this.#startFailure ??= message?.startFailure ?? null;
        return;
      }
      this.#serves = true;
      if (this.#state === 'starting') this.#to('running');
    });
    this.#to('starting');
  }

  #askedToStop(): void {
    this.#stopAsked = true;
    this.#to('stopping');
  }

  #ended(child: ChildProcess, code: number | null, signal: string | null): void {
    if (this.#child !== child) return;
    this.#child = null;
    this.#exitCode = code;
    this.#exitSignal = signal;
    this.#to('exited');
  }

  #to(state: ProcessState): void {
    this.#state = state;
    this.#conditions.changed();
    this.#init.changed('state');
  }

  async #gone(child: ChildProcess): Promise<void> {
    if (await this.#conditions.until(() => this.#child !== child, killMs)) return;
    throw new SupervisorError(
      'node-timeout',
      `${this.id} (pid ${child.pid ?? '?'}) was killed, but has not ended yet. Try again.`,
      { outcome: 'unknown', retryable: true },
    );
  }

  #conflict(action: string): SupervisorError {
    return new SupervisorError(
      'conflict',
      `${this.id} is ${this.#state}: it cannot ${action} now.`,
      { retryable: this.#state === 'stopping' },
    );
  }
}

/** Lets callers wait until a condition holds, with a timeout. */
class Conditions {
  readonly #waiting = new Set<() => void>();

  /** Call this after each change that can affect a condition. */
  changed(): void {
    for (const wake of this.#waiting) wake();
  }

  /** Resolves with true when the condition holds, or with false after the timeout. */
  until(condition: () => boolean, withinMs: number): Promise<boolean> {
    if (condition()) return Promise.resolve(true);
    return new Promise((resolve) => {
      const settle = (result: boolean) => {
        clearTimeout(timer);
        this.#waiting.delete(wake);
        resolve(result);
      };
      const wake = () => {
        if (condition()) settle(true);
      };
      const timer = setTimeout(settle, withinMs, false);
      this.#waiting.add(wake);
    });
  }
}

const maxLineLength = 500;

/** The last lines that a process printed. Their number and length are limited. */
export class LogTail {
  readonly #lines: string[] = [];
  #partial = '';
  #printed = 0;

  /** The last lines, at most `count`. */
  last(count: number): NodeLog {
    const lines = this.#lines.slice(-count);
    return { lines, earlier: this.#printed - lines.length };
  }

  /** Adds a chunk of output. It may end in the middle of a line. */
  take(chunk: string): void {
    const [first = '', ...rest] = chunk.split('\n');
    this.#partial = clip(this.#partial + first);
    for (const piece of rest) {
      this.add(this.#partial);
      this.#partial = clip(piece);
    }
  }

  add(line: string): void {
    const text = stripVTControlCharacters(line).trimEnd();
    if (text === '') return;
    this.#printed += 1;
    this.#lines.push(clip(text));
    if (this.#lines.length > maxLogLines) this.#lines.shift();
  }
}

function clip(line: string): string {
  return line.length <= maxLineLength ? line : `${line.slice(0, maxLineLength - 1)}…`;
}
