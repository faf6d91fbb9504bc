import { answer, type Explanation } from './answer.js';
import { refusals } from './cause.js';
import { type Evidence, proofOf } from './evidence.js';

/** Why a membership change was refused. */
export function whyRefused(evidence: Evidence, code: string, node: string | null): Explanation[] {
  const known = refusals.find((refusal) => refusal === code);
  if (known === undefined) return [];
  const waits = known === 'change-in-progress' ? waitsForChange(evidence, node) : null;
  if (waits) return [waits];
  const proofs = evidence
    .events(refusalEvents, 60_000)
    .filter((one) => [null, one.node, 'peer' in one.event ? one.event.peer : null].includes(node))
    .slice(-3)
    .map(proofOf);
  const remedies = node !== null && known === 'peer-unreachable' ? [`start:${node}`] : [];
  const next = known === 'no-leader' ? { kind: known } : null;
  return [answer({ kind: 'refused', code: known, node }, { proofs, remedies, next })];
}

const refusalEvents = [
  'connection-refused',
  'refused-as-copy',
  'identity-mismatch',
  'removed',
  'adoption-failed',
] as const;

/** One configuration at a time: the one before must be committed first. */
function waitsForChange(evidence: Evidence, node: string | null): Explanation | null {
  const status = evidence.leader;
  if (!status || status.configurationCommitted) return null;
  const index = status.configurationIndex;
  const voters = status.peers.filter(({ id }) => evidence.view.configuration.voters.includes(id));
  const missing = voters.filter(({ match }) => match < index).map(({ id }) => id);
  return answer(
    { kind: 'waits-for-change', node, index, missing },
    {
      proofs: evidence.latest(['configuration-changed'], status.id),
      next: { kind: 'pending', index },
    },
  );
}
