import { waysOf } from '../../../history/faults/active-faults.js';
import type { Election } from '../../../history/timeline/elections.js';
import type { FaultSpan } from '../../../history/timeline/faults.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { answer, type Explanation, type Proof } from './answer.js';
import type { Trigger } from './cause.js';
import { type Evidence, proofOf } from './evidence.js';

/** Stalls within this time before an election are considered, ms. */
const stallMs = 15_000;

const stepTypes = [
  'election-timeout',
  'election-started',
  'vote-received',
  'election-won',
] as const;

/** Why the latest election was held. */
export function whyChanged(evidence: Evidence): Explanation[] {
  const { elections, knownLeaders } = timelineOf(evidence.history);
  const election = elections.findLast(
    ({ outcome, until }) => outcome === 'won' && until !== null && until <= evidence.t,
  );
  if (!election) return [answer({ kind: 'no-change' })];
  const { candidate: winner, term, lastLeader, t, until } = election;
  const previous = knownLeaders.findLast((known) => known.term < term && known.t <= t);
  const before = lastLeader ?? previous?.leader ?? null;
  const [trigger, ...proofs] = triggerOf(evidence, election, before);
  const steps = evidence
    .between(stepTypes, t - 1, until ?? t, winner)
    .filter(({ event }) => !('preVote' in event && event.preVote));
  proofs.push(...steps.slice(-8).map(proofOf));
  return [answer({ ...trigger, winner, term, before }, { proofs })];
}

/** What happened to the old leader before an election, and the evidence for it. */
function triggerOf(
  evidence: Evidence,
  { cause, t, until, candidate }: Election,
  leader: string | null,
): [Trigger, ...Proof[]] {
  if (leader === null) return [{ kind: 'first' }];
  if (cause === 'transfer' || cause === 'asked') return [{ kind: cause }];
  const timeline = timelineOf(evidence.history);
  const since =
    timeline.tenures.findLast(({ node, from }) => node === leader && from <= t)?.from ?? -Infinity;
  const process = timeline.processEvents.findLast(
    (one) => one.node === leader && one.t >= since && one.t <= t && one.what !== 'started',
  );
  if (process && process.what !== 'resumed') {
    const { what, how } = process;
    return [
      { kind: 'process', what, how },
      { kind: 'process', ...process },
    ];
  }
  const stepDown = evidence.between(['stepped-down'], since, until ?? t, leader).at(-1);
  const lostAt = Math.min(t, stepDown?.t ?? t);
  const all = timeline.faults.filter(({ from, to }) => from <= lostAt && lostAt < (to ?? Infinity));
  const faults = all.filter(({ node, peer }) => node === leader || peer === leader);
  if (faults.length > 0) {
    // The groups of a partition follow only from all of its links.
    const links = all.flatMap((fault) => waysOf(fault.node, fault));
    return [{ kind: 'cut-off', faults, links }, ...faults.map(faultProof)];
  }
  // A higher term is not a cause: it follows from the election that is explained here.
  if (stepDown && stepDown.event.reason !== 'higher-term') {
    return [{ kind: 'stepped-down', reason: stepDown.event.reason }, proofOf(stepDown)];
  }
  const electionMs = evidence.node(candidate)?.status?.timing.electionMs ?? null;
  const ms = evidence.loopDelayMs(leader, stallMs, until ?? t);
  if (electionMs && ms >= electionMs[0]) return [{ kind: 'loop-stall', ms }];
  return [
    cause === 'disconnected' ? { kind: 'connection-closed' } : { kind: 'silence', electionMs },
  ];
}

function faultProof(fault: FaultSpan): Proof {
  const { node, from: t } = fault;
  return { kind: 'fault', node, t, fault: { ...fault, ways: waysOf(node, fault) } };
}
