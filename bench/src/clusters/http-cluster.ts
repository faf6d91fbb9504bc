import { type Program, until } from '@quorate/test-kit';
import { value } from '../load/load.js';
import { Cluster, type Member } from './cluster.js';

/** A request that a load generator sends repeatedly with different keys. */
export interface KeyedRequest {
  readonly method: 'GET' | 'PUT' | 'POST';
  /** Path for a key. */
  readonly path: (key: string) => string;
  readonly body: (key: string) => string | null;
  readonly contentType: string | null;
}

export interface HttpMember extends Member {
  /** HTTP origin. */
  readonly url: string;
  /** Starts the process again, with its data. */
  readonly relaunch: () => Program;
}

/** What a member reports about itself. */
export interface MemberState {
  readonly leads: boolean;
  /** 0 if the system does not report terms. */
  readonly term: number;
  /** Equal on all members once they have caught up with the leader. */
  readonly position: string;
}

/** SIGKILL closes the connections of a process. SIGSTOP leaves them open and silent, like a power cut. */
export type Failure = 'SIGKILL' | 'SIGSTOP';

/** A cluster that is used through its HTTP interface. */
export abstract class HttpCluster extends Cluster<HttpMember> {
  abstract override readonly name: 'quorate' | 'etcd' | 'hashicorp' | 'nest';

  /** A linearizable read. By default as in Quorate's REST API, which the service on hashicorp/raft has too. */
  readonly read: KeyedRequest = {
    method: 'GET',
    path: (key) => `/kv/${key}`,
    body: () => null,
    contentType: null,
  };
  /** A durable write of `value`. */
  readonly write: KeyedRequest = { ...this.read, method: 'PUT', body: () => value };

  protected abstract stateOf(url: string): Promise<MemberState>;

  /** HTTP origins of the running nodes. */
  get urls(): readonly string[] {
    return this.running.map(({ url }) => url);
  }

  async leaderUrl(): Promise<string> {
    return (await this.leader()).url;
  }

  async leaderTerm(): Promise<number> {
    return (await this.stateOf(await this.leaderUrl())).term;
  }

  async writeOnce(): Promise<void> {
    const leader = await this.leaderUrl();
    const answer = await send(leader, this.write, 'once', AbortSignal.timeout(1000));
    if (!answer.ok) throw new Error(`${leader} answers ${answer.status}: ${await answer.text()}`);
  }

  /**
   * Sends the signal to the leader. Returns the time of the signal, the origins of the remaining nodes, and a function
   * that kills the process if it still exists.
   */
  async failLeader(signal: Failure) {
    const { program, url } = await this.leader();
    const survivors = this.urls.filter((other) => other !== url);
    const at = performance.now();
    program.signal(signal);
    return { at, survivors, end: () => program.end('SIGKILL') };
  }

  /** Resolves when the restarted nodes have caught up. */
  override async restartKilled(): Promise<void> {
    for (const member of this.members) {
      if (!member.program.isRunning) member.program = member.relaunch();
    }
    await until(`all nodes of ${this.name} to have the same log`, async () => {
      const states = await Promise.all(this.members.map(({ url }) => this.stateOf(url)));
      const positions = new Set(states.map(({ position }) => position));
      return positions.size === 1 && states.some(({ leads }) => leads);
    });
  }

  /** Restarts a member, and resolves when it can read the key of `writeOnce`. Under load, `restartKilled` may never see equal logs. */
  async restart(member: HttpMember): Promise<void> {
    if (member.program.isRunning) await member.program.end('SIGTERM');
    member.program = member.relaunch();
    await until(`${member.url} to serve again`, async () => {
      return (await send(member.url, this.read, 'once', AbortSignal.timeout(5000))).ok;
    });
  }

  /** The node that reports to be leader in the highest known term. */
  protected leader(): Promise<HttpMember> {
    return until(`a leader of ${this.name}`, async () => {
      const { running } = this;
      const states = await Promise.all(
        running.map(({ url }) => this.stateOf(url).catch(() => null)),
      );
      const term = Math.max(...states.map((state) => state?.term ?? 0));
      return running[states.findIndex((state) => state?.leads && state.term === term)];
    });
  }
}

export async function send(
  origin: string,
  { method, path, body, contentType }: KeyedRequest,
  key: string,
  signal: AbortSignal,
): Promise<Response> {
  return fetch(`${origin}${path(key)}`, {
    method,
    body: body(key),
    headers: contentType === null ? {} : { 'content-type': contentType },
    signal,
  });
}
