import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts, Program, until } from '../../../tools/test-kit/index.mjs';
import { startChild } from './child.js';
import { type KeyedRequest, type KvCluster, nodes, send, value } from './cluster.js';
import { etcdProgram } from './peer-programs.js';
import { HttpProcesses, type Process } from './http-processes.js';

interface Member extends Process {
  readonly name: string;
  readonly peerUrl: string;
}

const base64 = (text: string) => Buffer.from(text).toString('base64');
const encodedValue = base64(value);

/** An etcd cluster with default options, used through its HTTP gateway. */
export class EtcdCluster extends HttpProcesses<Member> implements KvCluster {
  readonly name = 'etcd';
  readonly write: KeyedRequest = {
    method: 'POST',
    path: () => '/v3/kv/put',
    body: (key) => `{"key":"${base64(key)}","value":"${encodedValue}"}`,
    contentType: 'application/json',
  };
  readonly read: KeyedRequest = {
    method: 'POST',
    path: () => '/v3/kv/range',
    body: (key) => `{"key":"${base64(key)}"}`,
    contentType: 'application/json',
  };

  static async start(parent: string): Promise<EtcdCluster> {
    const dir = await mkdtemp(join(parent, 'etcd-'));
    const first = await freePorts(2 * nodes);
    const addresses = Array.from({ length: nodes }, (_, at) => ({
      name: `e${at + 1}`,
      url: `http://127.0.0.1:${first + 2 * at}`,
      peerUrl: `http://127.0.0.1:${first + 2 * at + 1}`,
    }));
    const all = addresses.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
    const members = addresses.map((each) => ({ ...each, program: launch(dir, each, all) }));
    const cluster = new EtcdCluster(dir, members);
    await cluster.leaderUrl();
    const timeout = AbortSignal.timeout(10_000);
    await send(await cluster.leaderUrl(), cluster.write, 'warm', timeout);
    return cluster;
  }

  async restartKilled(): Promise<void> {
    const all = this.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
    for (const member of this.members) {
      if (!member.program.isRunning) member.program = launch(this.dir, member, all);
    }
    await until('all etcd members to have the same log', async () => {
      const answers = await Promise.all(this.members.map(({ url }) => statusOf(url)));
      const [first] = answers;
      const same = answers.every(
        ({ leader, raftIndex }) =>
          leader !== undefined &&
          leader !== '0' &&
          leader === first?.leader &&
          raftIndex === first.raftIndex,
      );
      return same;
    });
  }

  protected leader(): Promise<Member> {
    return until('an etcd leader', async () => {
      for (const member of this.running) {
        const status: EtcdStatus = await statusOf(member.url).catch(() => ({}));
        const { header, leader } = status;
        if (leader !== undefined && leader !== '0' && leader === header?.member_id) return member;
      }
      return null;
    });
  }
}

interface EtcdStatus {
  readonly header?: { readonly member_id?: string };
  readonly leader?: string;
  readonly raftIndex?: string;
}

async function statusOf(url: string): Promise<EtcdStatus> {
  const response = await fetch(`${url}/v3/maintenance/status`, {
    method: 'POST',
    body: '{}',
    signal: AbortSignal.timeout(1000),
  });
  return (await response.json()) as EtcdStatus;
}

function launch(
  dir: string,
  { name, url, peerUrl }: Omit<Member, 'program'>,
  all: string,
): Program {
  const args = [
    ['--name', name],
    ['--data-dir', join(dir, name)],
    ['--listen-client-urls', url],
    ['--advertise-client-urls', url],
    ['--listen-peer-urls', peerUrl],
    ['--initial-advertise-peer-urls', peerUrl],
    ['--initial-cluster', all],
    ['--log-level', 'error'],
    // etcd keeps old revisions, so the part `large` would exceed its default of 2 GiB.
    ['--quota-backend-bytes', String(8 * 2 ** 30)],
  ].flat();
  return startChild(name, etcdProgram, args);
}
