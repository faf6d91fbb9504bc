import type { Mark, Tape } from '../logic/tape.js';
import { clock } from '../../../text/notation.js';
import { timeWords } from '../words.js';

/** Lines of the tooltip at most. */
const most = 6;

/** Describes what the time bar shows at one time. @param reachMs how far a sign reaches to both sides */
export function describeMoment(tape: Tape, t: number, reachMs: number): string[] {
  const period = tape.periods.find(({ from, to }) => from <= t && t <= to);
  const noData = tape.noData.some(({ from, to }) => from <= t && t <= to);
  const lines = [
    period ? timeWords.moment(t, period.term, period.leader) : clock(t),
    ...(noData ? ['no data'] : []),
    ...tape.marks
      .filter((mark) => Math.abs(mark.t - t) <= reachMs)
      .map((mark) => markInWords(mark)),
    ...tape.faults
      .filter(({ from, to }) => from - reachMs <= t && t <= (to ?? Infinity) + reachMs)
      .map(({ node, peer, owner }) => timeWords.fault(node, peer, owner)),
  ];
  return [...new Set(lines)].slice(0, most);
}

function markInWords({ kind, node, term }: Mark): string {
  switch (kind) {
    case 'won':
    case 'election':
      return timeWords.marks[kind](node, term ?? 0);
    case 'membership':
      return 'membership changed';
    default:
      return timeWords.marks[kind](node);
  }
}
