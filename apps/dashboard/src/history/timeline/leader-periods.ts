import type { Span } from '../recording/kept-record.js';
import type { Timeline } from './timeline.js';

/** A period with one leader, or with none. */
export interface LeaderPeriod extends Span {
  readonly term: number;
  /** null without a leader. */
  readonly leader: string | null;
}

/** The leaders over time without overlaps: if two nodes report that they lead, the higher term counts. */
export function leaderPeriodsOf({ tenures, knownLeaders }: Timeline, span: Span): LeaderPeriod[] {
  // The events of a leader are gone when it has restarted before this page was opened. Its followers still know it.
  const reports = [
    ...tenures.map(({ from: t, term, node: leader }) => ({ t, term, leader })),
    ...knownLeaders,
  ].sort((one, other) => one.t - other.t);
  const starts: typeof reports = [];
  for (const report of reports) if (report.term > (starts.at(-1)?.term ?? 0)) starts.push(report);
  return starts
    .flatMap(({ t: from, term, leader }, at): LeaderPeriod[] => {
      const next = starts[at + 1]?.t ?? Infinity;
      const to = Math.min(next, tenures.find((tenure) => tenure.term === term)?.to ?? next);
      const led = { from, to, term, leader };
      return to < next ? [led, { from: to, to: next, term, leader: null }] : [led];
    })
    .filter(({ from, to }) => to >= span.from && from <= span.to)
    .map((one) => ({ ...one, from: Math.max(one.from, span.from), to: Math.min(one.to, span.to) }));
}
