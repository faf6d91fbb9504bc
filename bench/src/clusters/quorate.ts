import type { ChildProcess } from 'node:child_process';
import { on } from 'node:events';
import { mkdtemp } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { NodeStatus } from '@quorate/contract';
import { eventually, until } from '@quorate/test-kit';
import { value } from '../load/load.js';
import { nodes, startChild } from './cluster.js';
import { HttpCluster, type MemberState } from './http-cluster.js';
import { directNetwork, type Network } from './network.js';

const { resolve } = createRequire(import.meta.url);
/** Options of Node.js that `longestPause` needs. */
export const pauseMeter = ['--import', new URL('../children/pause-meter.js', import.meta.url).href];
const ownMain = join(dirname(resolve('@quorate/node/package.json')), 'dist/split/main.js');

const get = { method: 'GET', body: () => null, contentType: null } as const;
export const setAndGet = {
  write: { ...get, path: (key: string) => `/set?key=${key}&value=${value}` },
  read: { ...get, path: (key: string) => `/get?key=${key}` },
};

interface Programs {
  /** Options of Node.js for each process. */
  readonly nodeOptions?: readonly string[];
  /** The built package of another version, whose nodes are started. */
  readonly checkout?: string | undefined;
}

/** A Quorate cluster with default options, started as a user would start it. */
export class QuorateCluster extends HttpCluster {
  readonly name = 'quorate';

  private constructor(
    dir: string,
    private readonly network: Network,
    private readonly nodeArguments: readonly string[],
    checkout: string | undefined,
  ) {
    super(dir, []);
    this.checkout = checkout;
  }

  /** @param parent a directory on the measured disk */
  static async start(
    parent: string,
    network = directNetwork,
    { nodeOptions = [], checkout }: Programs = {},
  ): Promise<QuorateCluster> {
    const dir = await mkdtemp(join(parent, 'quorate-'));
    const main = checkout === undefined ? ownMain : join(checkout, 'built/node/dist/split/main.js');
    const cluster = new QuorateCluster(dir, network, [...nodeOptions, main], checkout);
    for (let at = 1; at <= nodes; at++) await cluster.add(`n${at}`, at === 1);
    return cluster;
  }

  /** Starts another node and returns its HTTP origin once it is a voter. */
  async add(id: string, first = false): Promise<string> {
    const { host, clientHost = host, electionMs } = this.network;
    const httpPort = await this.network.ports(2);
    const raftPort = httpPort + 1;
    const url = `http://${clientHost}:${httpPort}`;
    const launch = (founds = false) => {
      const env = {
        NODE_ENV: 'production',
        RAFT_NODE_ID: id,
        HTTP_SERVER_PORT: String(httpPort),
        RAFT_SERVER_PORT: String(raftPort),
        HTTP_ADVERTISE_HOST: clientHost,
        RAFT_ADVERTISE_HOST: host,
        RAFT_VOLUME_DIR: join(this.dir, id),
        RAFT_BOOTSTRAP: String(founds),
        LOG_LEVEL: 'warn',
        ...(electionMs && { RAFT_ELECTION_MS: `${electionMs}-${2 * electionMs}` }),
      };
      return startChild(id, process.execPath, this.nodeArguments, env, true);
    };
    this.members.push({ url, program: launch(first), relaunch: launch });
    await eventually(() => statusOf(url));
    if (!first) {
      const leader = await this.leaderUrl();
      await fetch(`${leader}/join?nodeId=${id}&host=${host}&raftPort=${raftPort}`, {
        method: 'POST',
      });
    }
    await until(
      `${id} to become a voter`,
      async () => {
        const status = await statusOf(url);
        const self = status.members.find((one) => one.id === id);
        return self?.role === 'voter' && status.leader;
      },
      { withinMs: 300_000 },
    );
    return url;
  }

  async leaderStatus(): Promise<NodeStatus> {
    return statusOf(await this.leaderUrl());
  }

  /**
   * The longest delay of the leader's event loop since the previous call, in ms. The cluster must have been
   * started with `pauseMeter`.
   */
  async longestPause(): Promise<number> {
    return longestPauseOf((await this.leader()).program.child);
  }

  protected async stateOf(url: string): Promise<MemberState> {
    const { role, term, leader, commitIndex } = await statusOf(url);
    return { leads: role === 'leader', term, position: [leader?.id, commitIndex].join() };
  }
}

async function statusOf(url: string): Promise<NodeStatus> {
  const response = await fetch(`${url}/status`, { signal: AbortSignal.timeout(1000) });
  return NodeStatus.parse(await response.json());
}

/** Asks children/pause-meter.ts in this process for the longest delay since the previous call, in ms. */
export async function longestPauseOf(process: ChildProcess): Promise<number> {
  const messages = on(process, 'message', { signal: AbortSignal.timeout(10_000) });
  process.send('pause');
  // Node.js keeps messages until there is a listener, so the `ready` of a node's start may come first.
  for await (const [message] of messages as AsyncIterable<[unknown]>) {
    if (typeof message === 'number') return message;
  }
  throw new Error('the process did not report its longest pause');
}
