import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts } from '@quorate/test-kit';
import { nodes, startChild } from './cluster.js';
import { HttpCluster, type MemberState } from './http-cluster.js';
import { hashicorpProgram } from './peers.js';

/** A cluster of the key-value service in bench/peers, which uses the Go library hashicorp/raft. */
export class HashicorpCluster extends HttpCluster {
  readonly name = 'hashicorp';

  static async start(parent: string): Promise<HashicorpCluster> {
    const dir = await mkdtemp(join(parent, 'hashicorp-'));
    const first = await freePorts(2 * nodes);
    const ids = Array.from({ length: nodes }, (_, at) => `h${at + 1}`);
    const addresses = ids.map((id, at) => `${id}=127.0.0.1:${first + 2 * at + 1}`).join(',');
    const members = ids.map((id, at) => {
      const httpAddress = `127.0.0.1:${first + 2 * at}`;
      const args = ['-id', id, '-http', httpAddress, '-dir', join(dir, id), '-cluster', addresses];
      const launch = () => startChild(id, hashicorpProgram, args);
      return { url: `http://${httpAddress}`, program: launch(), relaunch: launch };
    });
    const cluster = new HashicorpCluster(dir, members);
    await cluster.leader();
    return cluster;
  }

  protected async stateOf(url: string): Promise<MemberState> {
    const response = await fetch(`${url}/status`, { signal: AbortSignal.timeout(1000) });
    const status = (await response.json()) as { leads: boolean; appliedIndex: number };
    return { leads: status.leads, term: 0, position: String(status.appliedIndex) };
  }
}
