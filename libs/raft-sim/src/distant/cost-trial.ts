import { type LogIndex, RaftError } from '@quorate/raft';
import { rules } from '../oracles/rules.js';
import type { Span } from '../time/random.js';
import type { SimNode } from '../world/sim-node.js';
import type { Process } from '../world/world.js';
import { DistantTrial, stepMs } from './distant-trial.js';

/** Unequal delays can split one vote, because a rival's pre-vote request arrives too late. Many rivals can split two. */
const mostTerms = (voters: number) => (voters > 5 ? 3 : 2);
/** A rejected probe, a closed connection and a full disk can each waste one copy of the entries. */
const mostBytesPerByte = 4;
/** How long a link needs for the large write: longer than the 5 s of one attempt. */
const largeWriteMs: Span = [6000, 8000];
const fullDiskMs = 5000;

/**
 * While the clients continue, the leader crashes, and its successor commits a large write. The crashed node is down or has
 * a full disk meanwhile, and then catches up. None of this may cost more terms, log entries or bytes than it must.
 */
export class CostTrial extends DistantTrial {
  async run(): Promise<void> {
    const { cluster, random } = this.context;
    const crashed = cluster.node(cluster.leader()?.id ?? '');
    if (crashed === undefined || cluster.nodes.length < 3) return;
    const lastKept = cluster.leader()?.core.commitIndex ?? 0;
    const leader = await this.failOver(crashed);
    if (leader === undefined) return;

    const writer = random.pick([leader, random.pick(cluster.running())]);
    const bytesBefore = this.links.bytesTo.get(crashed.id) ?? 0;
    const hasFullDisk = random.chance(0.5);
    if (hasFullDisk) {
      crashed.start();
      await this.until(`${crashed.id} has started`, () => crashed.process !== null);
      crashed.disk.full = true;
    }
    await this.writeLarge(writer, leader);
    if (hasFullDisk) {
      // After a new connection, the leader probes.
      cluster.world.network.disconnect(leader.id, crashed.id);
      await cluster.wait(fullDiskMs);
      crashed.disk.full = false;
    }

    crashed.start();
    const { lastIndex } = leader.core;
    const hasCaughtUp = () => (crashed.process?.core.durableIndex ?? 0) >= lastIndex;
    await this.until(`${crashed.id} has caught up`, hasCaughtUp);
    const sent = (this.links.bytesTo.get(crashed.id) ?? 0) - bytesBefore;
    const ratio = sent / entriesAfter(leader, lastKept).size;
    this.limit(rules.fewBytes, 'bytes sent for each missing byte', ratio, mostBytesPerByte);
  }

  /** @returns the next leader, when it has committed an entry */
  private async failOver(leader: SimNode): Promise<Process | undefined> {
    const { cluster } = this.context;
    const term = leader.process?.core.term ?? 0;
    leader.crash('kill');
    await this.until('a new leader has committed', () => {
      const core = cluster.leader()?.core;
      return core !== undefined && core.log.termAt(core.commitIndex) === core.term;
    });
    const next = cluster.leader();
    const most = mostTerms(cluster.nodes.length);
    if (next) this.limit(rules.fewTerms, 'terms of the failover', next.core.term - term, most);
    return next;
  }

  /** Writes in a session, and retries at the same node after each timeout. */
  private async writeLarge(writer: Process, leader: Process): Promise<void> {
    const { cluster, caller, random } = this.context;
    const { history } = cluster.world.oracles;
    const bytes = Math.round(random.between(largeWriteMs) * this.links.distance.bytesPerMs);
    const write = history.beginWrite({ key: 1, type: 'set', bytes });
    const before = leader.core.lastIndex;
    const propose = async () => {
      const { id } = await writer.raft.openSession();
      const session = { id, sequence: 1, acknowledgedBelow: 1 };
      for (;;) {
        try {
          const { index, result } = await writer.raft.propose(write.data, { session });
          history.acknowledged(write, index, result);
          return;
        } catch (error) {
          if (!(error instanceof RaftError) || error.code !== 'deadline') throw error;
        }
      }
    };
    let isCommitted = false;
    caller.order(writer, 'large write', { timeoutMs: stepMs }, propose, (succeeded) => {
      isCommitted = succeeded;
    });
    const copies = () =>
      [...entriesAfter(leader, before)].filter(({ data }) => data.length > bytes);
    const hasCopy = () => entriesAfter(leader, before).size > 2 * bytes;
    await this.until('the large write is committed', () => isCommitted || hasCopy());
    this.limit(rules.oneEntry, 'entries of the large write', copies().length, 1);
  }
}

function entriesAfter({ core }: Process, index: LogIndex) {
  return core.log.between(index + 1, core.lastIndex);
}
