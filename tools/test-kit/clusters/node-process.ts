import type { StdioOptions } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Exit, Program, type ProgramOptions, root } from '../index.mjs';
import { ClusterNode } from './cluster-node.js';

/** The program in one file starts in half the time. Tests of memory need the split program, which `quorate node` runs. */
const main = join(root, 'apps/node/dist', process.env.NODE_PROGRAM ?? 'main.js');

function startNode(command: readonly string[], env: NodeJS.ProcessEnv, options?: ProgramOptions) {
  return new Program(command[0]!, command.slice(1), {
    ...options,
    env: { PATH: process.env.PATH, NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE, ...env },
  });
}

/** Runs the program until it exits. */
export async function runToEnd(args: readonly string[], env: NodeJS.ProcessEnv, file = main) {
  const program = startNode([process.execPath, file, ...args], env);
  return { ...(await program.exit), output: program.output };
}

/** A node in a separate process. */
export class NodeProcess extends ClusterNode {
  /** The file that the next start runs. */
  program = main;
  /** A command that the next start puts before that of the node. It must replace itself by the node. */
  launcher: readonly string[] = [];
  #process: Program | null = null;

  async start(env: NodeJS.ProcessEnv = {}, stdio: StdioOptions = 'pipe'): Promise<void> {
    const command = [...this.launcher, process.execPath, this.program];
    this.#process = startNode(command, this.environment(env), { name: this.id, stdio });
    await this.#process.until(
      'it answers',
      async () => (await this.fetch('/version')).status !== 503,
    );
  }

  get output(): string {
    return this.#process?.output ?? '';
  }

  /** The memory that the process uses, or with `VmHWM` its peak. Linux only. */
  async residentBytes(field: 'VmRSS' | 'VmHWM' = 'VmRSS'): Promise<number> {
    const status = await readFile(`/proc/${this.#process?.pid}/status`, 'utf8');
    return Number(new RegExp(`${field}:\\s+(\\d+) kB`).exec(status)?.[1]) * 1024;
  }

  /** Closes the IPC channel, as if the supervisor had ended. */
  disconnect(): void {
    this.#process?.child.disconnect();
  }

  signal(signal: NodeJS.Signals): void {
    this.#process?.signal(signal);
  }

  get exit(): Promise<Exit> {
    return this.#process?.exit ?? Promise.reject(new Error(`${this.id} was never started`));
  }

  async end(signal: NodeJS.Signals): Promise<Exit> {
    this.signal(signal);
    return this.exit;
  }

  async stop(): Promise<void> {
    await this.#process?.end('SIGKILL');
  }
}
