import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts, until } from '../index.mjs';
import type { ClusterNode, NodeLocation } from './cluster-node.js';

type NodeClass<Node extends ClusterNode> = new (
  location: NodeLocation,
  env: NodeJS.ProcessEnv,
) => Node;

/** Nodes with free ports and their own volumes, which are deleted at the end. */
export class Cluster<Node extends ClusterNode> implements AsyncDisposable {
  private constructor(
    private readonly dir: string,
    readonly nodes: readonly Node[],
  ) {}

  /** Creates nodes n1, n2 and so on, without starting them. */
  static async prepare<Node extends ClusterNode>(
    nodeClass: NodeClass<Node>,
    size: number,
    env: NodeJS.ProcessEnv = {},
  ): Promise<Cluster<Node>> {
    const dir = await mkdtemp(join(tmpdir(), 'quorate-node-'));
    const port = await freePorts(2 * size);
    const nodes = Array.from({ length: size }, (_, i) => {
      const id = `n${i + 1}`;
      const location = {
        id,
        httpPort: port + i,
        raftPort: port + size + i,
        volumeDir: join(dir, id),
      };
      return new nodeClass(location, env);
    });
    return new Cluster(dir, nodes);
  }

  /** Starts a cluster of voters, and waits until all of them know the leader. */
  static async start<Node extends ClusterNode>(
    nodeClass: NodeClass<Node>,
    size: number,
    env: NodeJS.ProcessEnv = {},
  ): Promise<Cluster<Node>> {
    const cluster = await Cluster.prepare(nodeClass, size, env);
    try {
      await Promise.all(cluster.nodes.map((node) => node.start()));
      await cluster.form();
      return cluster;
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** The first node creates the cluster and adds the others. */
  async form(nodes: readonly Node[] = this.nodes): Promise<void> {
    const [first, ...others] = nodes;
    await first!.fetch('/bootstrap', { method: 'POST' });
    for (const { id, raftPort } of others) {
      await until(`${id} joins`, async () => {
        const answer = await first!.fetch(`/join?nodeId=${id}&raftPort=${raftPort}`);
        return answer.ok;
      });
    }
    await this.settled(nodes);
  }

  /**
   * Waits until every node is a voter and all agree on a leader that has applied its log.
   * Returns the leader.
   */
  async settled(nodes: readonly Node[] = this.nodes): Promise<Node> {
    const chosen = await until('all agree on a leader', async () => {
      const all = await Promise.all(nodes.map((node) => node.status()));
      const leader = all.find((status) => status.role === 'leader');
      const agreed = all.every(
        ({ id, leader: theirs, members }) =>
          theirs?.id === leader?.id &&
          members.some((member) => member.id === id && member.role === 'voter'),
      );
      return agreed ? leader : null;
    });
    const leader = nodes.find((node) => node.id === chosen.id)!;
    // A promotion and an election both show in the status before their entries are committed.
    await until(`${leader.id} has applied its log`, async () => {
      return (await leader.status()).appliedIndex >= chosen.lastIndex;
    });
    return leader;
  }

  async makeLeader(leader: Node, members: readonly Node[] = this.nodes): Promise<void> {
    await until(`${leader.id} leads`, async () => {
      await leader.fetch(`/leadership/transfer?to=${leader.id}`, { method: 'POST' });
      return (await this.settled(members)) === leader;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.allSettled(this.nodes.map((node) => node.stop()));
    await rm(this.dir, { recursive: true, force: true });
  }
}
