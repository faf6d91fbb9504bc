import type { Mark, Tape } from '../logic/tape.js';
import { clock } from '../../../i18n/notation.js';
import type { Catalogue } from '../../../i18n/catalogue.js';

/** Lines of the tooltip at most. */
const most = 6;

/** Describes what the time bar shows at one time. @param reachMs how far a sign reaches to both sides */
export function describeMoment(
  tape: Tape,
  t: number,
  reachMs: number,
  words: Catalogue['time'],
): string[] {
  const period = tape.periods.find(({ from, to }) => from <= t && t <= to);
  const noData = tape.noData.some(({ from, to }) => from <= t && t <= to);
  const lines = [
    period ? words.moment(t, period.term, period.leader) : clock(t),
    ...(noData ? [words.noData] : []),
    ...tape.marks
      .filter((mark) => Math.abs(mark.t - t) <= reachMs)
      .map((mark) => markInWords(mark, words)),
    ...tape.faults
      .filter(({ from, to }) => from - reachMs <= t && t <= (to ?? Infinity) + reachMs)
      .map(({ node, peer, owner }) => words.fault(node, peer, owner)),
  ];
  return [...new Set(lines)].slice(0, most);
}

function markInWords({ kind, node, term }: Mark, words: Catalogue['time']): string {
  switch (kind) {
    case 'won':
    case 'election':
      return words.marks[kind](node, term ?? 0);
    case 'membership':
      return words.marks.membership();
    default:
      return words.marks[kind](node);
  }
}
