import { type ChildProcess, spawn, type StdioOptions } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { finished } from 'node:stream/promises';
import { fileURLToPath } from 'node:url';
import { ClusterNode } from './cluster-node.js';
import { until } from './until.js';

const main = fileURLToPath(new URL('../dist/split/main.js', import.meta.url));

export interface Exit {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** Runs the program until it exits. */
export async function runToEnd(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<Exit & { readonly output: string }> {
  const process = spawnNode([main, ...args], env);
  const lines = linesOf(process);
  const exit = await exitOf(process);
  return { ...exit, output: lines.join('') };
}

/** A node in a separate process. */
export class NodeProcess extends ClusterNode {
  /** The file that the next start runs. */
  program = main;
  /** A command that the next start puts before that of the node. It must replace itself by the node. */
  launcher: readonly string[] = [];
  #process: ChildProcess | null = null;
  #output: string[] = [];
  #exit: Promise<Exit> | null = null;

  async start(env: NodeJS.ProcessEnv = {}, stdio: StdioOptions = 'pipe'): Promise<void> {
    const process = spawnNode([this.program], this.environment(env), stdio, this.launcher);
    this.#process = process;
    this.#output = linesOf(process);
    this.#exit = exitOf(process);
    const ended = this.#exit.then(() => {
      throw new Error(`${this.id} ended: ${this.output}`);
    });
    const hasLoaded = async () => (await this.fetch('/version')).status !== 503 || null;
    await Promise.race([until(`${this.id} answers`, hasLoaded), ended]);
  }

  get output(): string {
    return this.#output.join('');
  }

  /** The memory that the process uses, or with `VmHWM` its peak. Linux only. */
  async residentBytes(field: 'VmRSS' | 'VmHWM' = 'VmRSS'): Promise<number> {
    const status = await readFile(`/proc/${this.#process?.pid}/status`, 'utf8');
    return Number(new RegExp(`${field}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1024;
  }

  /** Closes the IPC channel, as if the supervisor had ended. */
  disconnect(): void {
    this.#process?.disconnect();
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.kill(signal);
  }

  get exit(): Promise<Exit> {
    return this.#exit ?? Promise.reject(new Error(`${this.id} was never started`));
  }

  async end(signal: NodeJS.Signals): Promise<Exit> {
    this.signal(signal);
    return this.exit;
  }

  async stop(): Promise<void> {
    if (this.#exit !== null) await this.end('SIGKILL');
  }
}

/** If a test is interrupted, its processes end together with the process of the tests. */
const spawned = new Set<ChildProcess>();
process.on('exit', () => {
  for (const child of spawned) child.kill('SIGKILL');
});

function spawnNode(
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  stdio: StdioOptions = 'pipe',
  launcher: readonly string[] = [],
): ChildProcess {
  const [command = '', ...rest] = [...launcher, process.execPath, ...args];
  const child = spawn(command, rest, {
    env: { PATH: process.env.PATH, ...env },
    stdio,
  });
  spawned.add(child);
  child.on('exit', () => spawned.delete(child));
  return child;
}

function linesOf(process: ChildProcess): string[] {
  const output: string[] = [];
  for (const stream of [process.stdout, process.stderr]) {
    stream?.setEncoding('utf8').on('data', (text: string) => output.push(text));
  }
  return output;
}

/** Resolves when the process has exited and all its output has been read. */
async function exitOf(process: ChildProcess): Promise<Exit> {
  const streams = [process.stdout, process.stderr].filter((stream) => stream !== null);
  const [[code, signal]] = await Promise.all([
    once(process, 'exit') as Promise<[number | null, NodeJS.Signals | null]>,
    ...streams.map((stream) => finished(stream)),
  ]);
  return { code, signal };
}
