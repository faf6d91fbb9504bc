import { rm } from 'node:fs/promises';
import type { Child } from './child.js';
import type { FailedLeader, Failure } from './cluster.js';

/** A cluster member that runs as a process on this machine. */
export interface Process {
  /** HTTP origin. */
  readonly url: string;
  child: Child;
}

/** The common part of the clusters that are compared. */
export abstract class Processes<Member extends Process> {
  /** @param dir directory of all volumes; `stop` deletes it */
  protected constructor(
    readonly dir: string,
    protected readonly members: Member[],
  ) {}

  protected abstract leader(): Promise<Member>;

  get urls(): readonly string[] {
    return this.running.map(({ url }) => url);
  }

  get pids(): readonly number[] {
    return this.running.map(({ child }) => child.pid);
  }

  async leaderUrl(): Promise<string> {
    return (await this.leader()).url;
  }

  async failLeader(signal: Failure): Promise<FailedLeader> {
    const { child, url } = await this.leader();
    const survivors = this.urls.filter((other) => other !== url);
    const at = performance.now();
    child.process.kill(signal);
    return { at, survivors, end: () => child.end('SIGKILL') };
  }

  async killAll(): Promise<void> {
    await Promise.all(this.members.map(({ child }) => child.end('SIGKILL')));
  }

  pause(): void {
    for (const { child } of this.running) child.process.kill('SIGSTOP');
  }

  resume(): void {
    for (const { child } of this.running) child.process.kill('SIGCONT');
  }

  async stop(): Promise<void> {
    await this.killAll();
    await rm(this.dir, { recursive: true, force: true });
  }

  protected get running(): Member[] {
    return this.members.filter(({ child }) => child.isRunning);
  }
}
