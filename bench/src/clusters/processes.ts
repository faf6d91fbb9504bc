import { rm } from 'node:fs/promises';
import type { Child } from './child.js';

/** The common part of the clusters that are compared. */
export abstract class Processes<Member extends { readonly child: Child }> {
  /** @param dir directory of all volumes; `stop` deletes it */
  protected constructor(
    readonly dir: string,
    protected readonly members: Member[],
  ) {}

  get pids(): readonly number[] {
    return this.running.map(({ child }) => child.pid);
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
