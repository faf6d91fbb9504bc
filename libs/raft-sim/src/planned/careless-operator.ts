import type { MembershipChanges, NodeId } from '@quorate/raft';
import { findMember, majority, voters } from '@quorate/raft/internals';
import { rules } from '../oracles/rules.js';
import type { Span } from '../time/random.js';
import type { Barrier } from '../world/link-conditions.js';
import type { SimNode } from '../world/sim-node.js';
import { Operator } from './operator.js';

const timeoutMs: Span = [100, 1500];
/** Enough for a failed transfer and several elections. */
const outageMs = 7000;
const checkMs = 50;

/** Lets a minority fail until the end of the run, and then makes random administrative calls. None may cause an outage. */
export class CarelessOperator extends Operator {
  protected override async makeChanges(): Promise<void> {
    const { cluster, random } = this.context;
    const { nodes } = cluster;
    const failed = random.shuffled(nodes).slice(majority(nodes.length));
    const repairs = failed.map((node) => this.fail(node));
    while (!this.isOver) {
      const call = () => (random.chance(0.2) ? this.transfer() : this.changeAnything());
      await Promise.all(Array.from({ length: random.pick([1, 1, 2]) }, call));
      await this.expectCommit();
    }
    for (const repair of repairs) repair();
  }

  /** @returns the function that repairs the node */
  private fail(node: SimNode): () => void {
    const { links } = this.context.cluster.world;
    switch (this.context.random.pick(['crash', 'partition', 'disk'] as const)) {
      case 'crash':
        node.crash('kill');
        return () => node.start();
      case 'partition': {
        const barrier: Barrier = { mode: 'clogged', blocks: (...ends) => ends.includes(node.id) };
        links.raise(barrier);
        return () => links.remove(barrier);
      }
      case 'disk':
        node.disk.failing = { operations: new Set(['write']), chance: 1 };
        return () => (node.disk.failing = null);
    }
  }

  private async changeAnything(): Promise<void> {
    const { cluster, random } = this.context;
    const isMember = ({ id }: { id: NodeId }) => findMember(cluster.committed, id) !== undefined;
    const chosen = random.shuffled(cluster.nodes).slice(0, random.pick([1, 1, 2, 3]));
    const kinds = chosen.map((node) =>
      random.pick(isMember(node) ? ['promote', 'demote', 'remove'] : ['promote', 'add']),
    );
    const ids = (kind: string) => chosen.filter((_, at) => kinds[at] === kind).map(({ id }) => id);
    const changes: MembershipChanges = {
      add: chosen.filter((node) => !isMember(node)).map(({ id, address }) => ({ id, address })),
      promote: ids('promote'),
      demote: ids('demote'),
      remove: ids('remove'),
    };
    const options = { timeoutMs: random.between(timeoutMs) };
    const asked = random.pick(cluster.running().filter(isMember));
    await this.order(asked, `change ${JSON.stringify(changes)}`, (raft) =>
      raft.membership.change(changes, options),
    );
  }

  /** Waits until the cluster commits an entry that no log has yet. The clients write until the end of the run. */
  private async expectCommit(): Promise<void> {
    const { cluster } = this.context;
    const { timeline, journal } = cluster.world;
    const deadline = timeline.now + outageMs;
    const before = cluster.leader()?.core;
    const [term, index] = [before?.term ?? 0, before?.lastIndex ?? 0];
    while (!this.isOver) {
      const core = cluster.leader()?.core;
      const commits = core !== undefined && core.log.termAt(core.commitIndex) === core.term;
      if (commits && (core.term > term || core.commitIndex > index)) return;
      if (timeline.now >= deadline) {
        const groups = cluster.configurations().map((one) =>
          voters(one)
            .map(({ id }) => id)
            .join(),
        );
        const detail = `nothing was committed for ${outageMs} ms; voters: ${[...new Set(groups)].join(' → ')}`;
        journal.violate(rules.staysAvailable, detail);
        return;
      }
      await this.sleep(checkMs);
    }
  }
}
