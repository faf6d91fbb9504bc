import { answer, type Answer } from './answer.js';
import { type Evidence, proofOf } from './evidence.js';

/** Refusals that have an explanation, by the code of the error. */
export const refusals = [
  'change-in-progress',
  'no-leader',
  'not-leader',
  'not-bootstrapped',
  'already-bootstrapped',
  'transfer-in-progress',
  'transfer-failed',
  'configuration-changed',
  'address-in-use',
  'unknown-member',
  'last-voter',
  'peer-unreachable',
  'peer-mismatch',
  'cluster-mismatch',
  'removed',
  'older-member',
  'storage-fault',
  'overloaded',
  'deadline',
] as const;
export type Refusal = (typeof refusals)[number];

export type RefusedCause = { readonly node: string | null } & (
  | { kind: 'refused'; code: Refusal }
  /** The earlier change is not committed: lists the voters that have not acknowledged it. */
  | { kind: 'waits-for-change'; index: number; missing: readonly string[] }
);

/** Why a membership change was refused. */
export function whyRefused(evidence: Evidence, code: string, node: string | null): Answer[] {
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
function waitsForChange(evidence: Evidence, node: string | null): Answer | null {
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
