import type { ElectionCause } from '@quorate/contract';
import type { History } from '../../../history/history.js';
import { instantMs } from '../../../history/series.js';
import type { Election } from '../../../history/timeline/elections.js';
import type { Failover } from '../../../history/timeline/failovers.js';
import { lastMajority } from '../../../history/timeline/last-majority.js';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';
import { eventsOfType } from '../../../history/timeline/reported-event.js';
import type { Tenure } from '../../../history/timeline/tenures.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { latency } from '../../../text/notation.js';
import type { Caption } from './caption.js';

/** The first step. Only a campaign against a known leader records why that leader is replaced; a retry does not. */
export function causeOf(history: History, winner: Failover): Caption {
  const { elections, tenures } = timelineOf(history);
  const old = tenures.findLast(({ term }) => term < winner.term);
  const lostAt = old && (lastMajority(history, old, winner.t) ?? old.to);
  const since = lostAt ?? old?.from ?? -Infinity;
  const campaigns = elections.filter(({ t }) => t >= since && t < winner.t);
  const first = [...campaigns, winner].findLast(({ lastLeader }) => lastLeader !== null) ?? winner;
  const { candidate, lastLeader: leader, t } = first;
  const justBefore = t - instantMs;
  const lost = (from: number, effect: string) => {
    const text = `${whyLost(history, old, first, from)}.${effect}`;
    return { from, title: 'Leader lost', text, isWait: true };
  };

  const cause = first.cause as ElectionCause | null;
  switch (cause) {
    case 'disconnected': {
      const effect = ' Its connections closed, so the followers shorten their election timers.';
      const from = Math.min(lostAt ?? t, justBefore);
      // Without a supervisor, that is the leader's last report, when its connections were still open.
      const closed = eventsOfType(history.events.between(from, justBefore), ['peer-lost']).find(
        (one) => history.viewAt(one.t).nodes.some(({ id, isLost }) => id === leader && isLost),
      );
      return { ...lost(from, effect), from: closed?.t ?? from };
    }
    case 'timeout': {
      if (!old && leader === null) {
        const text = `No leader is known, and ${candidate} times out.`;
        return { from: justBefore, title: 'No leader', text };
      }
      const heardAt = leader === null ? null : leaderContactOf(history, first);
      const from = Math.min(lostAt ?? t, heardAt ?? t, justBefore);
      if (heardAt === null) return lost(from, '');
      return lost(
        from,
        ` ${candidate} times out after ${latency(t - heardAt)} without a heartbeat.`,
      );
    }
    case 'transfer': {
      const sent = history.flights
        .between(old?.from ?? justBefore, t)
        .findLast(({ message }) => message.type === 'timeout-now');
      const reason = old && whyTransferred(history, old, t);
      const text = `The leader ${leader} ${reason ? `${reason}, so it ` : ''}tells ${candidate} to start an election immediately.`;
      return { from: sent?.t ?? justBefore, title: 'Leadership transfer', text };
    }
    case 'asked': {
      const text = `An operator asks ${candidate} to start an election.`;
      return { from: justBefore, title: 'Election requested', text };
    }
    case 'stalled': {
      const text = `The leader ${leader} still sends heartbeats, but its entries reach no majority.`;
      return { from: justBefore, title: 'Leader stalled', text };
    }
    default:
      // The event is no longer kept, or has a cause of a later version.
      cause satisfies null;
      return { from: justBefore, title: 'Election', text: `${candidate} starts an election.` };
  }
}

/** null if the leader has recorded no reason, as for a transfer that an operator requests. */
function whyTransferred(history: History, { node, from }: Tenure, t: number): string | null {
  const entries = history.events.of(node).entries.between(from, t);
  if (eventsOfType(entries, ['stopping']).length > 0) return 'is shutting down';
  const change = eventsOfType(entries, ['configuration-changed']).at(-1);
  const role = change?.event.configuration.members.find(({ id }) => id === node)?.role;
  if (!change || role === 'voter') return null;
  return role === 'learner' ? 'was demoted' : 'was removed';
}

/** What happened to the old leader between a time and a campaign. */
function whyLost(history: History, old: Tenure | undefined, campaign: Election, from: number) {
  const { processEvents, faults } = timelineOf(history);
  const { t, lastLeader } = campaign;
  const leader = lastLeader ?? old?.node;
  const failure = processEvents.findLast(
    (one) => one.node === leader && one.t >= from && one.t <= t && !isReturn(one),
  );
  if (failure?.what === 'crashed') return `The leader ${leader} crashed`;
  if (failure) return `The leader ${leader} was ${failure.what}`;
  const isCut = faults.some(
    ({ node, peer, effect, ...fault }) =>
      effect.type === 'cut' &&
      (node === leader || peer === leader) &&
      fault.from <= t &&
      (fault.to ?? t) >= from,
  );
  if (isCut) return `A partition cuts off the leader ${leader}`;
  return old?.end === 'lost-quorum' && (old.to ?? t) < t
    ? `The leader ${leader} loses its quorum, and steps down`
    : `Contact with the leader ${leader} is lost`;
}

/** When a candidate last heard from its leader; null if unknown. Old statuses are thinned out, so the trace can be newer. */
function leaderContactOf(history: History, { candidate, lastLeader, t }: Election): number | null {
  const frame = history.of(candidate).frames.at(t)?.frame;
  const silentMs = frame?.status.leaderContactMs ?? null;
  if (!frame || silentMs === null) return null;
  const reported = history.clocks.timeOf(frame.run, frame.at) - silentMs;
  const traced = history.flights
    .between(reported, t)
    .filter(({ from, to }) => from === lastLeader && to === candidate)
    .flatMap(({ receivedAt, loss }) =>
      loss === null && receivedAt !== null && receivedAt < t ? receivedAt : [],
    );
  return Math.max(reported, ...traced);
}

/** The part of an outage in which no node could win, with its end; null if a majority always existed. */
export function quorumLossOf(history: History, since: number, winner: Failover) {
  const { processEvents, faults } = timelineOf(history);
  const repair = [
    ...processEvents.filter(isReturn).map(({ t, node }) => ({ t, text: `${node} returns` })),
    ...faults.map(({ to }) => ({ t: to ?? Infinity, text: 'a network fault ends' })),
  ]
    .filter(({ t }) => t > since && t < winner.until)
    .sort((one, other) => one.t - other.t)
    .findLast(({ t }) => history.viewAt(t - instantMs).availability.outage !== null);
  if (!repair) return null;
  const text = `No majority exists until ${repair.text}.`;
  return { from: (since + repair.t) / 2, to: repair.t, title: 'No majority', text, isWait: true };
}

const isReturn = ({ what }: ProcessEvent) => what === 'started' || what === 'resumed';
