import type { Told } from '../../../history/timeline/told.js';
import { answer, type Answer } from './answer.js';
import { type Evidence, proofOf } from './evidence.js';

/** Causes found in the latest elections. */
export type CampaignCause =
  | {
      readonly kind: 'under-way';
      readonly candidates: readonly string[];
      readonly term: number;
      /** Whether it is only a pre-vote. */
      readonly pre: boolean;
    }
  | { readonly kind: 'split-vote'; readonly candidates: readonly string[]; readonly term: number }
  | {
      readonly kind: 'log-behind';
      readonly candidate: string;
      readonly refusers: readonly string[];
      readonly term: number;
    }
  | {
      readonly kind: 'leader-alive';
      readonly candidate: string;
      readonly refusers: readonly string[];
    }
  | {
      readonly kind: 'terms-rising';
      readonly from: number;
      readonly to: number;
      readonly ms: number;
    }
  | {
      readonly kind: 'election-due';
      /** The last leader; null if unknown. */
      readonly last: string | null;
      /** Range of the random election timeout, ms. */
      readonly electionMs: readonly [number, number];
    };

/** Elections within this time are considered, ms. */
const recentMs = 10_000;

/** Several candidates split the votes of one term. */
export function splitVote(evidence: Evidence): Answer<CampaignCause> | null {
  const started = campaigns(evidence);
  const term = Math.max(...started.map((told) => told.event.term));
  const rivals = started.filter((told) => told.event.term === term);
  const candidates = [...new Set(rivals.map(({ node }) => node))];
  if (candidates.length < 2 || wins(evidence).some((told) => told.event.term === term)) {
    return null;
  }
  return answer({ kind: 'split-vote', candidates, term }, { proofs: rivals.map(proofOf) });
}

/** Several terms passed without a winner. */
export function termsRising(evidence: Evidence): Answer<CampaignCause> | null {
  const lastWin = wins(evidence).at(-1)?.t ?? -Infinity;
  const started = campaigns(evidence).filter(({ t }) => t > lastWin);
  const terms = started.map((told) => told.event.term);
  const [from, to] = [Math.min(...terms), Math.max(...terms)];
  const [first] = started;
  // Three in a row are more than one split vote.
  if (!first || to - from < 2) return null;
  return answer(
    { kind: 'terms-rising', from, to, ms: evidence.t - first.t },
    { proofs: started.slice(-4).map(proofOf) },
  );
}

/** A voter does not vote for one whose log lacks what may be committed (paper, section 5.4.1). */
export function logBehind(evidence: Evidence): Answer<CampaignCause> | null {
  const refusals = refused(evidence, 'log-behind');
  const last = refusals.at(-1);
  const candidate = last?.event.candidate;
  if (!last || !candidate) return null;
  const against = refusals.filter((told) => told.event.candidate === candidate);
  return answer(
    {
      kind: 'log-behind',
      candidate,
      refusers: [...new Set(against.map(({ node }) => node))],
      term: last.event.term,
    },
    { proofs: against.slice(-4).map(proofOf) },
  );
}

/** A node that has recent contact with a leader refuses to vote (thesis, section 9.6). */
export function leaderAlive(evidence: Evidence): Answer<CampaignCause> | null {
  const refusals = refused(evidence, 'leader-alive');
  const last = refusals.at(-1);
  const candidate = last?.event.candidate;
  if (!candidate) return null;
  const against = refusals.filter((told) => told.event.candidate === candidate);
  return answer(
    { kind: 'leader-alive', candidate, refusers: [...new Set(against.map(({ node }) => node))] },
    { proofs: against.slice(-4).map(proofOf) },
  );
}

/** An election is in progress. */
export function underWay(evidence: Evidence): Answer<CampaignCause> | null {
  const standing = evidence.view.nodes.filter(({ liveness, status }) => {
    return (
      liveness === 'live' && (status?.role === 'candidate' || status?.role === 'pre-candidate')
    );
  });
  if (standing.length === 0) return null;
  const candidates = standing.map(({ id }) => id);
  const term = Math.max(...standing.map(({ status }) => status?.term ?? 0));
  const proofs = candidates.flatMap((id) => evidence.lastly(['election-started'], id));
  const pre = standing.every(({ status }) => status?.role === 'pre-candidate');
  return answer({ kind: 'under-way', candidates, term, pre }, { proofs });
}

/** No node has started an election yet. The first election timeout will. */
export function electionDue(evidence: Evidence): Answer<CampaignCause> | null {
  const waiting = evidence.view.nodes.find(({ liveness, membership }) => {
    return liveness === 'live' && membership === 'voter';
  });
  if (!waiting?.status) return null;
  const lost = evidence.events(['leader-changed', 'stepped-down'], recentMs);
  const won = evidence.between(['election-won'], -Infinity, evidence.t, null).at(-1);
  return answer(
    {
      kind: 'election-due',
      last: won?.node ?? null,
      electionMs: waiting.status.timing.electionMs,
    },
    { proofs: lost.slice(-3).map(proofOf) },
  );
}

function campaigns(evidence: Evidence): Told<'election-started'>[] {
  return evidence.events(['election-started'], recentMs).filter(({ event }) => !event.preVote);
}

const wins = (evidence: Evidence) => evidence.events(['election-won'], recentMs);

/** Refusals with this reason since the last won election. */
function refused(evidence: Evidence, refusal: string): Told<'vote-cast'>[] {
  const lastWin = wins(evidence).at(-1)?.t ?? -Infinity;
  return evidence
    .events(['vote-cast'], recentMs)
    .filter(({ t, event }) => t > lastWin && event.refusal === refusal);
}
