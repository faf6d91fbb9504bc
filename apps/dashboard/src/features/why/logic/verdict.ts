import type { Outage } from '../../../history/cluster/availability.js';
import type { Reason } from '../../../history/cluster/reasons.js';
import { activeFaults } from '../../../history/faults/active-faults.js';
import { answer, type Explanation } from './answer.js';
import { whyElectionsFail } from './campaigns.js';
import type { Evidence } from './evidence.js';

/** The verdict of the view and its reasons, each with evidence and remedies. */
export function explainVerdict(evidence: Evidence): Explanation[] {
  const { health, headline, reasons, tolerance } = evidence.view.verdict;
  const because = 'because' in headline ? headline.because : null;
  const answers: Explanation[] = [
    answer({ kind: 'headline', headline }, because ? supportFor(evidence, because) : {}),
    ...reasons.map((reason) => explainReason(evidence, reason)),
  ];
  if (health === 'no-leader') answers.push(...whyElectionsFail(evidence));
  else if (tolerance !== null && tolerance >= 0) {
    answers.push(answer({ kind: 'tolerates', failures: tolerance }));
  }
  const named = answers
    .flatMap(({ proofs }) => proofs)
    .flatMap((proof) => (proof.kind === 'fault' ? [proof.fault.key] : []));
  const others = activeFaults(evidence.view).filter(({ key }) => !named.includes(key));
  if (others.length === 0) return answers;
  return [
    ...answers,
    answer({ kind: 'other-faults', faults: others.length }, evidence.ofFaults(others)),
  ];
}

export function explainReason(evidence: Evidence, reason: Reason): Explanation {
  return answer({ kind: 'reason', reason }, supportFor(evidence, reason));
}

function supportFor(
  evidence: Evidence,
  reason: Reason | Outage,
): Partial<Omit<Explanation, 'cause'>> {
  switch (reason.kind) {
    case 'away':
      return {
        proofs: evidence.ofAbsence(reason.node),
        remedies: [`${reason.liveness === 'paused' ? 'resume' : 'start'}:${reason.node}`],
      };
    case 'emptied':
    case 'newcomer':
      return { remedies: [`join:${reason.node}`] };
    case 'make-room':
      return { remedies: ['page:data'] };
    case 'learner':
      return { remedies: [`promote:${reason.node}`] };
    case 'disk':
      return {
        proofs: evidence.latest(['storage-fault', 'disk-stalled', 'write-failed'], reason.node),
      };
    case 'campaign':
      return { proofs: evidence.latest(['election-started'], reason.node) };
    case 'behind':
      return { next: { kind: 'behind', node: reason.node } };
    case 'split':
      return evidence.ofLinks(reason.groups.flat(), reason.groups.flat());
    case 'cut-off':
      return evidence.ofLinks(reason.nodes, reason.from);
    case 'not-following':
      return evidence.ofLinks([reason.node], [reason.leader]);
    case 'not-reached':
      return evidence.ofLinks([reason.node], [reason.by]);
    case 'broken-links':
      return evidence.ofLinks(
        reason.links.map(({ from }) => from),
        reason.links.map(({ to }) => to),
      );
    default:
      return {};
  }
}
