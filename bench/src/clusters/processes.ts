import { rm } from 'node:fs/promises';
import type { Program } from '../../../tools/test-kit/index.mjs';

/** The common part of the clusters that are compared. */
export abstract class Processes<Member extends { readonly program: Program }> {
  /** @param dir directory of all volumes; `stop` deletes it */
  protected constructor(
    readonly dir: string,
    protected readonly members: Member[],
  ) {}

  get pids(): readonly number[] {
    return this.running.map(({ program }) => program.pid);
  }

  async killAll(): Promise<void> {
    await Promise.all(this.members.map(({ program }) => program.end('SIGKILL')));
  }

  pause(): void {
    for (const { program } of this.running) program.signal('SIGSTOP');
  }

  resume(): void {
    for (const { program } of this.running) program.signal('SIGCONT');
  }

  async stop(): Promise<void> {
    await this.killAll();
    await rm(this.dir, { recursive: true, force: true });
  }

  protected get running(): Member[] {
    return this.members.filter(({ program }) => program.isRunning);
  }
}
