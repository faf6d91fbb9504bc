import type { Random } from '@quorate/raft-sim/parts';
import type { Cluster, Mail, Node } from './cluster.js';
import { limits } from './run.js';

const optional = [
  'elect',
  'rival',
  'exchange',
  'commit',
  'commit',
  'write',
  'heartbeat',
  'late',
  'late',
  'restart',
  'crash',
] as const;
type Episode = (typeof optional)[number] | 'burst';

/**
 * Draws whole elections and exchanges, because single random moves rarely get anything committed. Each run uses only
 * some kinds of episodes, so that it repeats those often.
 */
export class Episodes {
  readonly #kinds: readonly Episode[];
  readonly #copyShare: number;
  /** The share of answers that are left waiting. */
  readonly #delayShare: number;

  constructor(
    private readonly cluster: Cluster,
    private readonly random: Random,
    extraKinds: readonly Episode[],
  ) {
    this.#kinds = ['elect', 'exchange', ...extraKinds, ...random.some(optional, 0.5)];
    this.#copyShare = random.pick([0, 0, 0.3]);
    this.#delayShare = random.pick([0.05, 0.1, 0.4]);
  }

  /** Makes about this many moves. */
  play(moves: number): void {
    const { cluster, random } = this;
    const end = cluster.steps.length + moves;
    for (
      let tries = 0;
      tries < 2 * moves && cluster.steps.length < end && !cluster.isOver;
      tries++
    ) {
      this.#playOne(random.pick(this.#kinds), random.pick(cluster.nodes));
    }
  }

  #playOne(kind: Episode, node: Node): void {
    const { cluster, random } = this;
    const leaders = cluster.running.filter(({ core }) => core.role === 'leader');
    if (!node.isUp) cluster.act('restart', node);
    else if (kind === 'crash' || kind === 'restart') {
      cluster.act('crash', node);
      if (kind === 'restart') cluster.act('restart', node);
    } else if (kind === 'late') this.#deliverLate();
    else if (kind === 'elect' || kind === 'rival' || leaders.length === 0) {
      this.#elect(node, kind === 'rival');
    } else this.#lead(random.pick(leaders), kind);
  }

  /** A rival campaigns in the term of another node, if it can. Any other candidate starts a new term. */
  #elect(node: Node, isRival: boolean): void {
    const { cluster, random } = this;
    const rivals = cluster.running.filter(
      ({ core }) => core.role !== 'follower' && core.term > node.core.term,
    );
    const nextTerm = 1 + Math.max(...cluster.nodes.map(({ core }) => core.term));
    const term = isRival ? (random.shuffled(rivals)[0]?.core.term ?? node.core.term + 1) : nextTerm;
    if (node.core.role === 'leader') {
      // It learns of a later term only from a message.
      if (node.core.term < nextTerm - 1) cluster.act('heartbeat', node);
      this.#exchange(node, random.pick(this.#others(node)));
    }
    const timeouts =
      node.core.role === 'candidate' && random.chance(0.2) ? 0 : term - node.core.term;
    for (let done = 0; done < Math.min(timeouts, 3); done++) cluster.act('timer', node);
    const voters = this.#others(node);
    // Mostly, an old leader notices nothing.
    if (random.chance(0.6)) {
      voters.sort((a, b) => Number(a.core.role === 'leader') - Number(b.core.role === 'leader'));
    }
    for (const voter of voters) {
      if (node.core.role === 'candidate' && random.chance(0.9)) this.#exchange(node, voter);
    }
    if (node.core.role === 'leader' && this.#kinds.includes('commit') && random.chance(0.4)) {
      this.#lead(node, 'commit');
    }
  }

  #lead(leader: Node, kind: Episode): void {
    const { cluster, random } = this;
    if (kind === 'burst') return this.#burst(leader);
    if (kind === 'write' || (kind === 'commit' && random.chance(0.6))) this.#write(leader);
    if (kind === 'heartbeat') cluster.act('heartbeat', leader);
    const count = kind === 'commit' ? random.integer([1, Math.floor(cluster.nodes.length / 2)]) : 1;
    for (const follower of this.#others(leader).slice(0, count)) {
      const waiting = () => cluster.onLink(leader.id, follower.id).length;
      if (waiting() === 0) cluster.act('heartbeat', leader);
      const exchanges = kind === 'commit' ? 6 : random.integer([kind === 'write' ? 0 : 1, 3]);
      for (let done = 0; done < exchanges && waiting() > 0; done++) {
        this.#exchange(leader, follower);
      }
    }
  }

  /** Contacts every follower, and then gets several entries ahead of them all. */
  #burst(leader: Node): void {
    for (const follower of this.#others(leader)) this.#exchange(leader, follower);
    for (let count = 0; count < limits.writes; count++) this.#write(leader);
  }

  #write(leader: Node): void {
    // The ending needs the last write.
    if (this.cluster.writes < limits.writes - 1) this.cluster.act('write', leader);
  }

  #deliverLate(): void {
    const { cluster, random } = this;
    if (cluster.mail.length === 0) return;
    const mail = random.pick(cluster.mail);
    this.#deliver(mail);
    if (random.chance(0.5)) this.#deliver(cluster.onLink(mail.to, mail.from).at(-1));
  }

  /** Delivers a request, mostly one of the sender's latest, and mostly its answer too, or else an older one. */
  #exchange(from: Node, to: Node): void {
    const { cluster, random } = this;
    const waiting = cluster.onLink(from.id, to.id);
    if (waiting.length === 0) return;
    const latest = waiting.find(({ cause }) => cause === waiting.at(-1)?.cause);
    this.#deliver(random.chance(0.85) ? latest : random.pick(waiting));
    if (random.chance(this.#delayShare)) return;
    const answers = cluster.onLink(to.id, from.id);
    this.#deliver(random.chance(this.#delayShare) ? answers[0] : answers.at(-1));
  }

  #deliver(mail: Mail | undefined): void {
    const { cluster, random } = this;
    if (mail === undefined) return;
    const isCopied = random.chance(this.#copyShare);
    if (isCopied) cluster.deliver(mail, 'copy');
    if (!isCopied || random.chance(0.4)) cluster.deliver(mail);
  }

  #others(node: Node): Node[] {
    return this.random.shuffled(this.cluster.nodes.filter((other) => other !== node));
  }
}
