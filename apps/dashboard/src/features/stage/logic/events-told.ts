import { leaderHeardAt } from '../../cluster/ring/election-timer.js';
import type { History } from '../../../history/history.js';
import type { Election, Round } from '../../../history/timeline/elections.js';
import { membersChanged } from '../../../history/timeline/happenings.js';
import type { Timeline } from '../../../history/timeline/timeline.js';
import type { Remark, RemarkContent } from './remark.js';

/** A remark for each event of the timeline, oldest first. */
export function remarksOnEvents(history: History, timeline: Timeline): Remark[] {
  return [
    ...onProcesses(timeline),
    ...timeline.elections.flatMap((election) => onElection(history, election)),
    ...onLeaders(history, timeline),
    ...onFaults(timeline),
    ...onMembers(timeline),
  ].sort((one, other) => one.t - other.t);
}

const remark = (key: string, t: number, content: RemarkContent): Remark => ({ key, t, content });

function onProcesses({ processEvents }: Timeline): Remark[] {
  return processEvents.map(({ key, t, node, what }) =>
    remark(`process/${key}`, t, { kind: 'process', node, what }),
  );
}

function onElection(history: History, election: Election): Remark[] {
  const { key, candidate: node, t, lastLeader: leader, cause, outcome, until, rounds } = election;
  const own = history.nodes.get(node);
  const heardAt = own ? leaderHeardAt(own, t) : -Infinity;
  const silentMs = leader !== null && Number.isFinite(heardAt) ? t - heardAt : null;
  const asks = { kind: 'asks', node, leader, cause, silentMs } as const;
  const end =
    outcome === 'lost' && until !== null
      ? [remark(`${key}/end`, until, { kind: 'not-elected', node })]
      : [];
  return [
    remark(`${key}/asks`, t, asks),
    ...rounds.flatMap((round, at) => onRound(`${key}/${at}`, node, round)),
    ...end,
  ];
}

/** Votes that are granted are counted when they decide the election; a refusal has a reason to tell. */
function onRound(key: string, node: string, { t, term, preVote, votes }: Round): Remark[] {
  const begins = preVote ? [] : [remark(key, t, { kind: 'campaigns', node, term })];
  const refusals = votes.flatMap(({ voter, t: at, refusal }) => {
    if (refusal === null) return [];
    const content = { kind: 'refused', voter, candidate: node, refusal, preVote } as const;
    return [remark(`${key}/${voter}`, at, content)];
  });
  return [...begins, ...refusals];
}

function onLeaders(history: History, timeline: Timeline): Remark[] {
  const { tenures, elections, knownLeaders } = timeline;
  const starts = tenures.flatMap(({ key, node, term, from }) => {
    const election = elections.find((one) => {
      return one.candidate === node && one.term === term && one.outcome === 'won';
    });
    const round = election?.rounds.findLast(({ preVote }) => !preVote);
    if (!round) return [];
    const votes = round.votes.filter(({ refusal, counted, t }) => {
      return refusal === null && counted && t <= from;
    }).length;
    const frames = history.nodes.get(node)?.frames;
    // The page may have been opened after the election.
    const members = (frames?.at(from) ?? frames?.first)?.frame.status.members ?? [];
    const voters = members.filter(({ role }) => role === 'voter').length;
    const content = { kind: 'won', node, term, votes, voters: Math.max(voters, votes) } as const;
    return [remark(`${key}/won`, from, content)];
  });
  const ends = tenures.flatMap(({ key, node, term, to, end: reason }) => {
    const isTold = to === null || reason === null || processEnds.has(reason);
    return isTold ? [] : [remark(`${key}/end`, to, { kind: 'stepped-down', node, term, reason })];
  });
  const follows = knownLeaders
    .filter(({ node, leader }) => node !== leader)
    .map(({ key, t, node, leader, term }) =>
      remark(`${key}/follows`, t, { kind: 'follows', node, leader, term }),
    );
  return [...starts, ...ends, ...follows];
}

/** Reasons that the remark about the process already gives. */
const processEnds = new Set(['killed', 'stopped', 'crashed']);

function onFaults({ faults }: Timeline): Remark[] {
  return faults.flatMap(({ key, node, peer, direction, effect, from, to }) => {
    const content = { kind: 'fault', node, peer, direction, effect } as const;
    const begins = remark(`${key}/begins`, from, { ...content, healed: false });
    return to === null
      ? [begins]
      : [begins, remark(`${key}/heals`, to, { ...content, healed: true })];
  });
}

function onMembers({ memberships }: Timeline): Remark[] {
  return memberships.flatMap((change, at) => {
    const before = memberships[at - 1];
    if (!before) return [];
    const { added: joined, ...others } = membersChanged(change, before);
    if ([joined, ...Object.values(others)].every((ids) => ids.length === 0)) return [];
    return [remark(`members/${change.key}`, change.t, { kind: 'members', joined, ...others })];
  });
}
