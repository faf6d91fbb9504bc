import { mkdtemp } from 'node:fs/promises';
import { join } from 'node:path';
import { freePorts, Program, until } from '../../../tools/test-kit/index.mjs';
import { startChild } from './child.js';
import { type KvCluster, nodes } from './cluster.js';
import { keyRequests } from './key-requests.js';
import { hashicorpProgram } from './peer-programs.js';
import { HttpProcesses, type Process } from './http-processes.js';

interface Member extends Process {
  readonly id: string;
  readonly httpAddress: string;
}

interface Status {
  readonly leads: boolean;
  readonly appliedIndex: number;
}

/** A cluster of the key-value service in bench/peers, which uses the Go library hashicorp/raft. */
export class HashicorpCluster extends HttpProcesses<Member> implements KvCluster {
  readonly name = 'hashicorp';
  readonly write = keyRequests.write;
  readonly read = keyRequests.read;

  private constructor(
    dir: string,
    members: Member[],
    /** Raft addresses of all members, as the service expects them. */
    private readonly addresses: string,
  ) {
    super(dir, members);
  }

  static async start(parent: string): Promise<HashicorpCluster> {
    const dir = await mkdtemp(join(parent, 'hashicorp-'));
    const first = await freePorts(2 * nodes);
    const ids = Array.from({ length: nodes }, (_, at) => `h${at + 1}`);
    const addresses = ids.map((id, at) => `${id}=127.0.0.1:${first + 2 * at + 1}`).join(',');
    const members = ids.map((id, at) => {
      const httpAddress = `127.0.0.1:${first + 2 * at}`;
      const program = launch(dir, { id, httpAddress }, addresses);
      return { id, httpAddress, url: `http://${httpAddress}`, program };
    });
    const cluster = new HashicorpCluster(dir, members, addresses);
    await cluster.leader();
    return cluster;
  }

  async restartKilled(): Promise<void> {
    for (const member of this.members) {
      if (!member.program.isRunning) member.program = launch(this.dir, member, this.addresses);
    }
    await until('all hashicorp/raft nodes to have applied the same entries', async () => {
      const answers = await Promise.all(this.members.map(({ url }) => statusOf(url)));
      const same = answers.every(({ appliedIndex }) => appliedIndex === answers[0]?.appliedIndex);
      return same && answers.some(({ leads }) => leads);
    });
  }

  protected leader(): Promise<Member> {
    return until('a hashicorp/raft leader', async () => {
      for (const member of this.running) {
        const status = await statusOf(member.url).catch(() => null);
        if (status?.leads === true) return member;
      }
      return null;
    });
  }
}

async function statusOf(url: string): Promise<Status> {
  const response = await fetch(`${url}/status`, { signal: AbortSignal.timeout(1000) });
  return (await response.json()) as Status;
}

function launch(
  dir: string,
  { id, httpAddress }: Pick<Member, 'id' | 'httpAddress'>,
  addresses: string,
): Program {
  if (hashicorpProgram === null) throw new Error('`npm run bench:peers` has not been run');
  const args = [
    ['-id', id],
    ['-http', httpAddress],
    ['-dir', join(dir, id)],
    ['-cluster', addresses],
  ].flat();
  return startChild(id, hashicorpProgram, args);
}
