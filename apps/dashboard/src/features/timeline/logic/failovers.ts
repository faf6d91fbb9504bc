import type { History } from '../../../history/history.js';
import type { Tenure } from '../../../history/timeline/tenures.js';
import type { Timeline } from '../../../history/timeline/timeline.js';

/** From the loss of one leader to the first entry that the next one committed. */
export interface Failover {
  readonly key: string;
  readonly from: string;
  readonly to: string;
  readonly term: number;
  /** When the old leader ended, page time. */
  readonly t: number;
  readonly electedAt: number;
  /** Whether it was a leadership transfer. */
  readonly planned: boolean;
  /** Time until the first campaign; null if the old leader ended later, for example in a partition. */
  readonly detectionMs: number | null;
  /** Time from the first campaign to the election. */
  readonly electionMs: number | null;
  /** Time from the election to the first commit; null if none is known. */
  readonly commitMs: number | null;
  /** null unless all phases are known. */
  readonly totalMs: number | null;
}

/** The first commit is looked for within this time, ms. */
const commitWithinMs = 10_000;

/** Each change of leader, oldest first. */
export function failoversOf(history: History, timeline: Timeline): Failover[] {
  const { tenures, elections } = timeline;
  return tenures.slice(1).flatMap((next, at): Failover[] => {
    const last = tenures[at];
    if (!last || next.term <= last.term) return [];
    const campaigns = elections.filter(({ t }) => t > last.from && t <= next.from);
    const won = campaigns.find(
      ({ candidate, outcome }) => candidate === next.node && outcome === 'won',
    );
    const endedAt = pausedAt(timeline, last, next) ?? last.to;
    const detectedAt = campaigns.find(({ t }) => endedAt === null || t >= endedAt)?.t ?? null;
    const campaignedAt = campaigns[0]?.t ?? next.from;
    const lostAt = Math.min(endedAt ?? campaignedAt, next.from);
    const committedAt = firstCommit(history, next);
    const detectionMs = endedAt !== null && detectedAt !== null ? detectedAt - lostAt : null;
    return [
      {
        key: next.key,
        from: last.node,
        to: next.node,
        term: next.term,
        t: lostAt,
        electedAt: next.from,
        planned: won?.cause === 'transfer',
        detectionMs,
        electionMs: next.from - (detectedAt ?? campaignedAt),
        commitMs: committedAt === null ? null : committedAt - next.from,
        totalMs: committedAt === null || detectionMs === null ? null : committedAt - lostAt,
      },
    ];
  });
}

/** When the old leader was paused, if it still was when the next one was elected: it steps down only when it resumes. */
function pausedAt({ processEvents }: Timeline, last: Tenure, next: Tenure): number | null {
  const change = processEvents.findLast(
    ({ node, t }) => node === last.node && t > last.from && t < next.from,
  );
  return change?.what === 'paused' ? change.t : null;
}

/**
 * A leader counts replicas for entries of its own term alone (paper §5.4.2), so the first advance of
 * its commit index is its first commit.
 */
function firstCommit(history: History, { node, from }: Tenure): number | null {
  const { frames, trace } = history.of(node);
  const before = frames.at(from)?.frame.status.commitIndex;
  if (before === undefined) return null;
  const until = from + commitWithinMs;
  const mark = trace
    .between(from, until)
    .find(({ record }) => record.kind === 'mark' && record.commit > before);
  const frame = frames.between(from, until).find(({ frame }) => frame.status.commitIndex > before);
  const times = [mark, frame].flatMap((one) => (one ? [one.t] : []));
  return times.length === 0 ? null : Math.min(...times);
}
