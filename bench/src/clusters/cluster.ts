import { rm } from 'node:fs/promises';
import { Program } from '@quorate/test-kit';

/** Size of each cluster. */
export const nodes = 3;

/** A member of a cluster that runs as a process on this machine. */
export interface Member {
  program: Program;
}

export abstract class Cluster<M extends Member = Member> implements AsyncDisposable {
  abstract readonly name: string;
  /** The built package of another version of Quorate, if the members run that. */
  checkout: string | undefined;

  /** @param dir directory of all volumes; it is deleted with the cluster */
  protected constructor(
    readonly dir: string,
    readonly members: M[],
  ) {}

  /** Makes one write at the leader. Rejects if the cluster does not accept the write. */
  abstract writeOnce(): Promise<void>;

  restartKilled?(): Promise<void>;

  get pids(): readonly number[] {
    return this.running.map(({ program }) => program.pid);
  }

  async killAll(): Promise<void> {
    await Promise.all(this.members.map(({ program }) => program.end('SIGKILL')));
  }

  /** The paused processes use no processor time, but keep their memory. */
  pause(): void {
    for (const { program } of this.running) program.signal('SIGSTOP');
  }

  resume(): void {
    for (const { program } of this.running) program.signal('SIGCONT');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.killAll();
    await rm(this.dir, { recursive: true, force: true });
  }

  protected get running(): M[] {
    return this.members.filter(({ program }) => program.isRunning);
  }
}

/** Starts the process of a member. Only the end of its output is kept, for error messages. */
export function startChild(
  name: string,
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
  ipc = false,
): Program {
  return new Program(command, args, {
    name,
    keptCharacters: 4000,
    // With this variable, Node.js reads certificates at each start, which can take longer than the rest of the start.
    env: { ...process.env, NODE_EXTRA_CA_CERTS: '', ...env },
    stdio: ['ignore', 'pipe', 'pipe', ...(ipc ? ['ipc' as const] : [])],
    serialization: 'advanced',
  });
}
