import type { History } from '../../../history/history.js';
import { byId } from '../../../history/node-order.js';
import { instantMs } from '../../../history/series.js';
import { statusAt } from '../../../history/status-at.js';
import type { Round } from '../../../history/timeline/elections.js';
import type { Failover } from '../../../history/timeline/failovers.js';
import { lastMajority } from '../../../history/timeline/last-majority.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { list, verb } from '../../../text/phrases.js';

/** A step of an election, which lasts until the next one begins. */
export interface Caption {
  readonly from: number;
  readonly title: string;
  readonly text: string;
}

/** Split votes that get a step. */
const mostSplits = 2;

/** The steps up to the majority. Each states only what the nodes or the supervisor have reported. */
export function captionsOf(history: History, election: Failover): Caption[] {
  const { candidate, term, rounds, until } = election;
  const cause = causeOf(history, election);
  const status = statusAt(history, candidate, until);
  const members = [...(status?.members ?? []), ...(status?.outgoing ?? [])];
  const voters = new Set(members.filter(({ role }) => role === 'voter').map(({ id }) => id));
  const supporters = (round: Round | undefined) =>
    (round?.votes ?? [])
      .filter((vote) => vote.counted && vote.refusal === null && vote.t <= until)
      .flatMap(({ voter }) => (voter === candidate ? [] : voter));
  // A node reports its new role just after the result.
  const wonAt = timelineOf(history).tenures.find((tenure) => tenure.term === term)?.from ?? until;
  const deposed = history
    .viewAt(wonAt)
    .nodes.find(
      (node) =>
        node.liveness === 'live' && node.status?.role === 'leader' && node.status.term < term,
    );
  const remark = deposed
    ? `The old leader ${deposed.id} does not know that yet.`
    : 'Each node votes only once per term.';
  return [
    cause,
    ...splitVotes(history, cause.from, election).slice(-mostSplits),
    ...rounds.map((round) => {
      const others = supporters(round);
      const agree = `${list(others)} ${verb(others, 'says', 'say')} yes.`;
      const [title, text] = round.preVote
        ? [
            'PreVote',
            `${candidate} times out. Its trial vote changes no term, so a node that cannot win does no harm.`,
          ]
        : [
            'RequestVote',
            `${candidate} starts a new election round (term ${term}), votes for itself, and asks for real votes.`,
          ];
      return { from: round.t, title, text: `${text} ${agree}` };
    }),
    {
      from: wonAt,
      title: 'Majority',
      text: `${supporters(rounds.at(-1)).length + 1} of ${voters.size} votes are a majority, so ${candidate} is the leader. ${remark}`,
    },
  ];
}

function causeOf(history: History, { candidate, term, cause, t, lastLeader }: Failover): Caption {
  const { elections, tenures, processEvents, faults } = timelineOf(history);
  const old = tenures.findLast((tenure) => tenure.term < term);
  const leader = lastLeader ?? old?.node;
  const justBefore = t - instantMs;
  if (cause === 'transfer') {
    const sent = history.flights
      .between(old?.from ?? justBefore, t)
      .findLast(({ message }) => message.type === 'timeout-now');
    const text = `The leader ${leader} gives up its leadership, and tells ${candidate} to start an election immediately.`;
    return { from: sent?.t ?? justBefore, title: 'Leadership transfer', text };
  }
  if (cause === 'asked') {
    const text = `An operator asks ${candidate} to start an election.`;
    return { from: justBefore, title: 'Election requested', text };
  }
  if (cause === 'stalled') {
    const text = `The leader ${leader} still sends heartbeats, but its entries reach no majority. It must be replaced.`;
    return { from: justBefore, title: 'Leader stalled', text };
  }
  const firstCandidate = elections.find(({ rounds }) =>
    rounds.some((round) => !round.preVote && round.term > (old?.term ?? term - 1)),
  );
  const lostAt = old && (lastMajority(history, old, t) ?? old.to);
  const from = Math.min(Math.min(t, firstCandidate?.t ?? t) - instantMs, lostAt ?? t);
  const failure = processEvents.findLast(
    (one) =>
      one.node === leader && one.t >= from && one.t <= t && !/started|resumed/.test(one.what),
  );
  const isCut = faults.some(
    ({ node, peer, effect, ...fault }) =>
      effect.type === 'cut' &&
      (node === leader || peer === leader) &&
      fault.from <= t &&
      (fault.to ?? t) >= from,
  );
  let why = leader ? `Contact with the leader ${leader} is lost` : 'No leader is known';
  if (isCut) why = `A partition cuts off the leader ${leader}`;
  if (failure) {
    why = `The leader ${leader} ${failure.what === 'crashed' ? '' : 'was '}${failure.what}`;
  }
  const text = `${why}. Without heartbeats, each follower waits a random time, then tries to take over.`;
  return { from, title: 'Leader lost', text };
}

/** The terms since a time in which no candidate won. */
function splitVotes(history: History, since: number, winner: Failover): Caption[] {
  const failed = timelineOf(history).elections.flatMap(({ candidate, outcome, rounds }) =>
    rounds
      .filter(({ preVote, t, term }) => !preVote && t > since && t < winner.t && term < winner.term)
      .flatMap((round) => (outcome === 'won' ? [] : { ...round, candidate })),
  );
  return [...new Set(failed.map(({ term }) => term))].map((term) => {
    const rivals = failed.filter((round) => round.term === term);
    const names = rivals.map(({ candidate }) => candidate).sort(byId);
    return {
      from: Math.min(...rivals.map(({ t }) => t)),
      title: verb(names, 'No majority', 'Split vote'),
      text: `${list(names)} ${verb(names, 'runs and votes for itself', 'run at the same time and vote for themselves')}. No majority forms in term ${term}, so the wait restarts.`,
    };
  });
}
