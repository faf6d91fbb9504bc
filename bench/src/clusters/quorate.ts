import { mkdtemp } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { NodeStatus } from '@quorate/contract';
import { eventually, freePorts, Program, until } from '../../../tools/test-kit/index.mjs';
import { startChild } from './child.js';
import { type KvCluster, nodes } from './cluster.js';
import { keyRequests } from './key-requests.js';
import { longestPauseOf } from './longest-pause.js';
import { HttpProcesses, type Process } from './http-processes.js';

const { resolve } = createRequire(import.meta.url);
/** Options of Node.js that `longestPause` needs. */
export const pauseMeter = ['--import', new URL('../children/pause-meter.js', import.meta.url).href];
const main = join(dirname(resolve('@quorate/node/package.json')), 'dist/split/main.js');

interface Member extends Process {
  readonly id: string;
  readonly httpPort: number;
  readonly raftPort: number;
}

/** A Quorate cluster with default options, started as a user would start it. */
export class QuorateCluster extends HttpProcesses<Member> implements KvCluster {
  readonly name = 'quorate';
  readonly write = keyRequests.write;
  readonly read = keyRequests.read;

  private constructor(
    dir: string,
    private readonly nodeOptions: readonly string[],
  ) {
    super(dir, []);
  }

  /**
   * @param parent a directory on the measured disk
   * @param nodeOptions options of Node.js for each process
   */
  static async start(parent: string, nodeOptions: readonly string[] = []): Promise<QuorateCluster> {
    const dir = await mkdtemp(join(parent, 'quorate-'));
    const cluster = new QuorateCluster(dir, nodeOptions);
    for (let at = 1; at <= nodes; at++) await cluster.add(`n${at}`, at === 1);
    return cluster;
  }

  /** Starts another node and returns its HTTP origin once it is a voter. */
  async add(id: string, first = false): Promise<string> {
    const httpPort = await freePorts(2);
    const raftPort = httpPort + 1;
    const address = { id, httpPort, raftPort, url: `http://127.0.0.1:${httpPort}` };
    const member = { ...address, program: launchNode(this.dir, address, first, this.nodeOptions) };
    this.members.push(member);
    await eventually(() => this.statusOf(member));
    if (!first) {
      const leader = await this.leaderUrl();
      await fetch(`${leader}/join?nodeId=${id}&raftPort=${raftPort}`, { method: 'POST' });
    }
    await until(
      `${id} to become a voter`,
      async () => {
        const status = await this.statusOf(member);
        const self = status.members.find((one) => one.id === id);
        return self?.role === 'voter' && status.leader;
      },
      { withinMs: 300_000 },
    );
    return member.url;
  }

  async leaderStatus(): Promise<NodeStatus> {
    return this.statusOf(await this.leader());
  }

  /**
   * The longest delay of the leader's event loop since the previous call, in ms. The cluster must have been
   * started with `pauseMeter`.
   */
  async longestPause(): Promise<number> {
    return longestPauseOf((await this.leader()).program.child);
  }

  async restartKilled(): Promise<void> {
    for (const member of this.members) {
      if (member.program.isRunning) continue;
      member.program = launchNode(this.dir, member, false, this.nodeOptions);
    }
    await until('all nodes to have the same log', async () => {
      const all = await Promise.all(this.members.map((member) => this.statusOf(member)));
      const [first] = all;
      const same = all.every(
        (status) =>
          status.leader?.id === first?.leader?.id &&
          status.leader !== null &&
          status.commitIndex === first?.commitIndex,
      );
      return same;
    });
  }

  /** The node that reports to be leader in the highest known term. */
  protected leader(): Promise<Member> {
    return until('a leader', async () => {
      const { running } = this;
      const answers = await Promise.allSettled(running.map((member) => this.statusOf(member)));
      const all = answers.map((one) => (one.status === 'fulfilled' ? one.value : null));
      const term = Math.max(...all.map((status) => status?.term ?? 0));
      const at = all.findIndex((status) => status?.role === 'leader' && status.term === term);
      return running[at];
    });
  }

  private async statusOf({ url }: Member): Promise<NodeStatus> {
    const response = await fetch(`${url}/status`, { signal: AbortSignal.timeout(1000) });
    return NodeStatus.parse(await response.json());
  }
}

/** Starts the process of a node. @param first whether it founds a cluster */
function launchNode(
  dir: string,
  { id, httpPort, raftPort }: Pick<Member, 'id' | 'httpPort' | 'raftPort'>,
  first: boolean,
  nodeOptions: readonly string[] = [],
): Program {
  const env = {
    NODE_ENV: 'production',
    RAFT_NODE_ID: id,
    HTTP_SERVER_PORT: String(httpPort),
    RAFT_SERVER_PORT: String(raftPort),
    RAFT_VOLUME_DIR: join(dir, id),
    RAFT_BOOTSTRAP: String(first),
    LOG_LEVEL: 'warn',
  };
  return startChild(id, process.execPath, [...nodeOptions, main], env, true);
}
