import type { Program } from '../../../tools/test-kit/index.mjs';
import { type FailedLeader, type Failure, type KeyedRequest, send } from './cluster.js';
import { Processes } from './processes.js';

/** A cluster member that runs as a process on this machine. */
export interface Process {
  /** HTTP origin. */
  readonly url: string;
  program: Program;
}

/** The common part of the clusters that have an HTTP interface. */
export abstract class HttpProcesses<Member extends Process> extends Processes<Member> {
  abstract readonly write: KeyedRequest;

  protected abstract leader(): Promise<Member>;

  get urls(): readonly string[] {
    return this.running.map(({ url }) => url);
  }

  async leaderUrl(): Promise<string> {
    return (await this.leader()).url;
  }

  async failLeader(signal: Failure): Promise<FailedLeader> {
    const { program, url } = await this.leader();
    const survivors = this.urls.filter((other) => other !== url);
    const at = performance.now();
    program.signal(signal);
    return { at, survivors, end: () => program.end('SIGKILL') };
  }

  async writeOnce(): Promise<void> {
    const leader = await this.leaderUrl();
    const answer = await send(leader, this.write, 'once', AbortSignal.timeout(1000));
    if (!answer.ok) throw new Error(`${leader} answers ${answer.status}: ${await answer.text()}`);
  }
}
