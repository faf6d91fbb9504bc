import type { Round } from '../../../history/timeline/elections.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { answer, type Explanation } from './answer.js';
import type { Evidence } from './evidence.js';

type Campaign = Round & { readonly candidate: string };

/** Elections within this time are considered, ms. */
const recentMs = 10_000;
/** Stalls within this time are considered, ms. */
const stallMs = 3_000;

/** Why the elections since the last won one have no winner, although a leader can be elected. */
export function whyElectionsFail(evidence: Evidence): Explanation[] {
  const { elections, tenures } = timelineOf(evidence.history);
  const lastWin = tenures.findLast(({ from }) => from <= evidence.t)?.from ?? -Infinity;
  const rounds = elections
    .flatMap(({ candidate, rounds }) => rounds.map((round) => ({ ...round, candidate })))
    .filter(({ t }) => t > Math.max(lastWin, evidence.t - recentMs) && t <= evidence.t);
  return [
    ...stalls(evidence),
    ...refusals(evidence, rounds, 'log-behind'),
    ...undecidedTerms(
      evidence,
      rounds.filter(({ preVote }) => !preVote),
    ),
    ...refusals(evidence, rounds, 'leader-alive'),
  ];
}

/** A process that cannot run for longer than an election timeout misses heartbeats and votes. */
function stalls(evidence: Evidence): Explanation[] {
  return evidence.view.nodes.flatMap(({ id: node, status }) => {
    const ms = evidence.loopDelayMs(node, stallMs);
    return status && ms > status.timing.electionMs[0]
      ? [answer({ kind: 'stalled', node, ms })]
      : [];
  });
}

function refusals(
  evidence: Evidence,
  rounds: readonly Campaign[],
  kind: 'log-behind' | 'leader-alive',
): Explanation[] {
  const refusersIn = ({ votes }: Round) =>
    votes
      .filter(({ refusal, castAt }) => refusal === kind && castAt <= evidence.t)
      .map(({ voter }) => voter);
  const last = rounds.findLast((round) => refusersIn(round).length > 0);
  if (!last) return [];
  const refusers = refusersIn(last);
  const proofs = refusers.flatMap((id) => evidence.latest(['vote-cast'], id));
  return [answer({ kind, candidate: last.candidate, refusers, term: last.term }, { proofs })];
}

function undecidedTerms(evidence: Evidence, rounds: readonly Campaign[]): Explanation[] {
  const [first] = rounds;
  if (!first) return [];
  const term = Math.max(...rounds.map((round) => round.term));
  const candidates = rounds
    .filter((round) => round.term === term)
    .map(({ candidate }) => candidate);
  const proofs = candidates.flatMap((id) => evidence.latest(['election-started'], id));
  // Three terms in a row are more than one split vote.
  if (term - first.term >= 2) {
    return [
      answer(
        { kind: 'terms-rising', from: first.term, to: term, ms: evidence.t - first.t },
        { proofs },
      ),
    ];
  }
  return candidates.length > 1
    ? [answer({ kind: 'split-vote', candidates, term }, { proofs })]
    : [];
}
