import { Random } from '@quorate/raft-sim/parts';
import type { Cluster, Node } from './cluster.js';
import type { Damage } from './damage.js';

function leaderOf({ running }: Cluster): Node | undefined {
  const term = Math.max(...running.map(({ core }) => core.term));
  return running.find(({ core }) => core.role === 'leader' && core.term === term);
}

/** What keeps the cluster from being done; null if all running nodes have committed the log of a leader. */
export function stallOf(cluster: Cluster): Damage | null {
  if (cluster.mail.length > 0) return { type: 'endless-messages' };
  const leader = leaderOf(cluster);
  if (leader === undefined) return { type: 'no-leader' };
  const index = leader.core.lastIndex;
  const nodes = cluster.running.filter(({ core }) => core.commitIndex < index).map(({ id }) => id);
  return nodes.length === 0 ? null : { type: 'not-committed', leader: leader.id, index, nodes };
}

/**
 * Ends a run with a majority that runs, and a network that loses nothing. The running nodes must elect a leader, and all
 * must commit a new write. Rules may be slow: the ending gives up only after `patience` rounds without a commit.
 */
export class Ending {
  /** The number of moves that are enough to show the lack of progress. */
  shownMoves: number | null = null;
  #hasWritten = false;

  constructor(
    private readonly cluster: Cluster,
    private readonly patience: number,
  ) {}

  /** Returns whether the cluster has made progress. */
  play(): boolean {
    const { cluster, patience } = this;
    const commits = () => cluster.running.reduce((sum, { core }) => sum + core.commitIndex, 0);
    for (const node of cluster.nodes) {
      if (cluster.running.length <= cluster.nodes.length / 2) cluster.act('restart', node);
    }
    if (!this.#deliverAll()) return false;
    // Rules that depose each leader can commit for ever without being done.
    for (let idle = 0, rounds = 0; idle < patience && rounds < patience + 40; rounds++) {
      const before = { commits: commits(), calls: cluster.calls.length, leader: leaderOf(cluster) };
      if (!this.#playRound(before.leader, rounds)) return false;
      if (this.#hasWritten && stallOf(cluster) === null) return true;
      idle = commits() > before.commits ? 0 : idle + 1;
      const isElected = before.leader === undefined && leaderOf(cluster) !== undefined;
      if (idle === 0 || isElected) this.shownMoves = null;
      else if (this.#differsSince(idle > 1 ? 0 : before.calls)) {
        this.shownMoves ??= cluster.steps.length;
      }
    }
    return false;
  }

  #playRound(leader: Node | undefined, round: number): boolean {
    const { cluster } = this;
    if (leader) {
      cluster.act(this.#hasWritten ? 'heartbeat' : 'write', leader);
      this.#hasWritten = true;
      return this.#deliverAll();
    }
    // In a fixed order, the only node that can win might always have an unlucky turn.
    const { running } = cluster;
    for (const node of round === 0 ? running : new Random(round).shuffled(running)) {
      cluster.act(node.core.role === 'leader' ? 'heartbeat' : 'timer', node);
      if (!this.#deliverAll()) return false;
      if (leaderOf(cluster)) break;
    }
    return true;
  }

  /** Delivers the waiting messages, then their answers, and so on. Returns whether that has an end. */
  #deliverAll(): boolean {
    const { cluster } = this;
    const calls = cluster.calls.length;
    // A few waves after a wrong answer show that the messages repeat.
    const afterDifference = [];
    for (let wave = 0; cluster.mail.length > 0 && !cluster.isOver; wave++) {
      if (wave === 10 * this.patience) {
        this.shownMoves = afterDifference[3] ?? null;
        return false;
      }
      for (const mail of cluster.mail.slice()) cluster.deliver(mail);
      if (this.#differsSince(wave > 5 ? 0 : calls)) {
        afterDifference.push(cluster.steps.length);
      }
    }
    return !cluster.isOver;
  }

  #differsSince(call: number): boolean {
    return this.cluster.calls.findLastIndex(({ differs }) => differs) >= call;
  }
}
