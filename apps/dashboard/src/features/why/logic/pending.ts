import type { NodeStatus } from '@quorate/contract';
import { isQuorum, majorityOf } from '../../../history/cluster/quorum.js';
import { answer, type Explanation } from './answer.js';
import type { Evidence } from './evidence.js';

/** Why an entry is not committed, or not applied. Without an index, explains the oldest uncommitted one. */
export function whyPending(evidence: Evidence, asked: number | null): Explanation[] {
  const { leader, view } = evidence;
  if (!leader || !view.leadership.confirmed) {
    return [answer({ kind: 'no-leader-to-commit', index: asked }, { next: { kind: 'no-leader' } })];
  }
  const { id, lastIndex: last, commitIndex, appliedIndex: applied } = leader;
  if (asked === null && commitIndex === last) return [answer({ kind: 'nothing-pending' })];
  const index = asked ?? commitIndex + 1;
  if (index > last) return [answer({ kind: 'not-in-log', index, leader: id, last })];
  if (index > commitIndex) return [...whyUncommitted(evidence, leader, index)];
  if (index > applied) return [answer({ kind: 'apply-queue', index, node: id, applied })];
  const live = view.nodes.filter(({ liveness }) => liveness === 'live');
  const done = live.filter(({ status }) => (status?.appliedIndex ?? 0) >= index);
  return [answer({ kind: 'done', index, applied: done.map(({ id }) => id), heard: live.length })];
}

function* whyUncommitted(
  evidence: Evidence,
  status: NodeStatus,
  index: number,
): Generator<Explanation> {
  const { id: leader, durableIndex: durable, peers, term } = status;
  const { voters, electorate } = evidence.view.configuration;
  const stored = peers.filter(({ match }) => match >= index).map(({ id }) => id);
  // The leader counts itself only once its own disk has the entry.
  if (durable >= index) stored.push(leader);
  else {
    const proofs = evidence.latest(['storage-fault', 'disk-stalled'], leader);
    yield answer({ kind: 'leader-disk', index, leader, durable }, { proofs });
  }
  const { working, quorum } = majorityOf(voters, stored);
  if (working.length < quorum) {
    const awaited = voters.filter((id) => !stored.includes(id));
    const missing = peers.filter(({ id }) => awaited.includes(id));
    const [slowest] = missing.toSorted((one, other) => one.match - other.match);
    const next = slowest ? ({ kind: 'behind', node: slowest.id } as const) : null;
    yield answer(
      { kind: 'acknowledgements', index, leader, have: working.length, quorum, missing },
      { proofs: evidence.ofProgress(status, awaited), next },
    );
  } else if (isQuorum(electorate, stored)) {
    // A leader counts replicas only for entries of its own term (paper §5.4.2).
    const proofs = evidence.latest(['election-won'], leader);
    yield answer({ kind: 'older-term', index, leader, term }, { proofs });
  } else yield answer({ kind: 'joint', index });
}
