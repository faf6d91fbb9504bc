import type { Span } from '../recording/kept-record.js';
import type { KnownLeader } from './known-leaders.js';
import type { Timeline } from './timeline.js';

/** A period with one leader, or with none. */
export interface Reign extends Span {
  readonly term: number;
  /** null without a leader. */
  readonly leader: string | null;
}

/** The leaders over time without overlaps: if two nodes report that they lead, the higher term counts. */
export function reignsOf({ tenures, elections, knownLeaders }: Timeline, span: Span): Reign[] {
  const reigns: Reign[] = [];
  const leaderless = (from: number, to: number, known: number): void => {
    if (from >= to) return;
    const followed = followedIn(knownLeaders, { from, to }, known);
    const until = followed[0]?.from ?? to;
    const stood = elections.filter(({ t }) => t < until).map(({ term }) => term);
    reigns.push({ from, to: until, leader: null, term: Math.max(known, ...stood) }, ...followed);
  };
  // A leader that was cut off reports that it leads until it learns of the higher term.
  const inTurn = tenures.filter(
    (tenure, at) => !tenures.slice(0, at).some(({ term }) => term > tenure.term),
  );
  inTurn.forEach((tenure, at) => {
    const next = inTurn[at + 1]?.from ?? span.to;
    const to = Math.max(tenure.from, Math.min(tenure.to ?? Infinity, next));
    reigns.push({ from: tenure.from, to, term: tenure.term, leader: tenure.node });
    leaderless(to, next, tenure.term);
  });
  return reigns
    .filter(({ from, to }) => to >= span.from && from <= span.to)
    .map((reign) => ({
      ...reign,
      from: Math.max(reign.from, span.from),
      to: Math.min(reign.to, span.to),
    }));
}

/**
 * Leaders of a later term than `known` that only their followers reported: the events of a leader are gone when its
 * process has restarted before this page was opened.
 */
function followedIn(all: readonly KnownLeader[], { from, to }: Span, known: number): Reign[] {
  const first = new Map<number, KnownLeader>();
  for (const one of all) {
    if (one.t < from || one.t >= to || one.term <= known || first.has(one.term)) continue;
    first.set(one.term, one);
  }
  const starts = [...first.values()];
  return starts.map(({ t, term, leader }, at) => {
    return { from: t, to: starts[at + 1]?.t ?? to, term, leader };
  });
}
