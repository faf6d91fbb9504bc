import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';

const running = new Set<ChildProcess>();

/** Kills all child processes when the benchmark ends, also when it is interrupted. */
process.on('exit', () => {
  for (const child of running) child.kill('SIGKILL');
});

/** A child process. Keeps the end of its output for error messages. */
export class Child {
  private output = '';

  private constructor(
    readonly name: string,
    readonly process: ChildProcess,
  ) {
    running.add(process);
    process.once('exit', () => running.delete(process));
    const keep = (chunk: Buffer) => (this.output = (this.output + chunk.toString()).slice(-4000));
    process.stdout?.on('data', keep);
    process.stderr?.on('data', keep);
  }

  static start(
    name: string,
    command: string,
    args: readonly string[],
    env: Readonly<Record<string, string>>,
    ipc = false,
  ): Child {
    const stdio = ipc
      ? (['ignore', 'pipe', 'pipe', 'ipc'] as const)
      : (['ignore', 'pipe', 'pipe'] as const);
    return new Child(
      name,
      spawn(command, args, {
        // With this variable, Node.js reads certificates at each start, which can take longer than the rest of it.
        env: { ...process.env, NODE_EXTRA_CA_CERTS: '', ...env },
        stdio: [...stdio],
        serialization: 'advanced',
      }),
    );
  }

  get isRunning(): boolean {
    return this.process.exitCode === null && this.process.signalCode === null;
  }

  get pid(): number {
    return this.process.pid ?? 0;
  }

  async end(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    if (!this.isRunning) return;
    const exited = once(this.process, 'exit');
    this.process.kill(signal);
    const killTimer = setTimeout(() => this.process.kill('SIGKILL'), 10_000);
    await exited;
    clearTimeout(killTimer);
  }

  /** Creates an error that includes the last output of the process. */
  failure(what: string): Error {
    return new Error(`${this.name}: ${what}\n${this.output}`);
  }
}

/** Polls `condition` until it returns a value. `what` completes the message of a timeout: "waited 60 s for …". */
export async function until<T>(
  what: string,
  condition: () => Promise<T | null>,
  withinMs = 60_000,
): Promise<T> {
  const deadline = performance.now() + withinMs;
  let cause: unknown;
  for (;;) {
    const found = await condition().catch((error: unknown) => {
      cause = error;
      return null;
    });
    if (found !== null) return found;
    if (performance.now() > deadline) {
      throw new Error(`waited ${withinMs / 1000} s for ${what}`, { cause });
    }
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}
