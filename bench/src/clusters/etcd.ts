import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { value } from '../load/load.js';
import { nodes, startChild } from './cluster.js';
import { HttpCluster, type KeyedRequest, type MemberState, send } from './http-cluster.js';
import { directNetwork } from './network.js';
import { etcdProgram } from './peers.js';

interface EtcdStatus {
  readonly header?: { readonly member_id?: string };
  readonly leader?: string;
  readonly raftIndex?: string;
  readonly raftTerm?: string;
}

const defaultElectionMs = 1000;
const base64 = (text: string) => Buffer.from(text).toString('base64');
const encodedValue = base64(value);

/** An etcd cluster with default options, used through its HTTP gateway. */
export class EtcdCluster extends HttpCluster {
  readonly name = 'etcd';
  override readonly write: KeyedRequest = {
    method: 'POST',
    path: () => '/v3/kv/put',
    body: (key) => `{"key":"${base64(key)}","value":"${encodedValue}"}`,
    contentType: 'application/json',
  };
  override readonly read: KeyedRequest = {
    method: 'POST',
    path: () => '/v3/kv/range',
    body: (key) => `{"key":"${base64(key)}"}`,
    contentType: 'application/json',
  };

  static async start(parent: string, network = directNetwork): Promise<EtcdCluster> {
    const dir = await mkdtemp(join(parent, 'etcd-'));
    const first = await network.ports(2 * nodes);
    const addresses = Array.from({ length: nodes }, (_, at) => ({
      name: `e${at + 1}`,
      url: `http://${network.clientHost ?? network.host}:${first + 2 * at}`,
      peerUrl: `http://${network.host}:${first + 2 * at + 1}`,
    }));
    const all = addresses.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(',');
    const members = addresses.map(({ name, url, peerUrl }) => {
      const args = [
        ['--name', name],
        ['--data-dir', join(dir, name)],
        ['--listen-client-urls', url.replace(network.host, '127.0.0.1')],
        ['--advertise-client-urls', url],
        ['--listen-peer-urls', peerUrl.replace(network.host, '127.0.0.1')],
        ['--initial-advertise-peer-urls', peerUrl],
        ['--initial-cluster', all],
        ['--log-level', 'error'],
        ['--election-timeout', String(Math.max(defaultElectionMs, network.electionMs ?? 0))],
        // etcd keeps old revisions, so the part `large` would exceed its default of 2 GiB.
        ['--quota-backend-bytes', String(8 * 2 ** 30)],
      ].flat();
      const launch = () => startChild(name, etcdProgram, args);
      return { url, program: launch(), relaunch: launch };
    });
    const cluster = new EtcdCluster(dir, members);
    await send(await cluster.leaderUrl(), cluster.write, 'warm', AbortSignal.timeout(10_000));
    return cluster;
  }

  protected async stateOf(url: string): Promise<MemberState> {
    const response = await fetch(`${url}/v3/maintenance/status`, {
      method: 'POST',
      body: '{}',
      signal: AbortSignal.timeout(1000),
    });
    const { header, leader, raftIndex, raftTerm } = (await response.json()) as EtcdStatus;
    return {
      leads: leader !== undefined && leader === header?.member_id,
      term: Number(raftTerm ?? 0),
      position: [leader, raftIndex].join(),
    };
  }
}
