import type { History } from '../../../history/history.js';
import type { Election } from '../../../history/timeline/elections.js';
import { isFailover } from '../../../history/timeline/failovers.js';
import { lastMajority } from '../../../history/timeline/last-majority.js';
import { leaderPeriodsOf } from '../../../history/timeline/leader-periods.js';
import type { Tenure } from '../../../history/timeline/tenures.js';
import { timelineOf } from '../../../history/timeline/timeline.js';
import { latency } from '../../../text/notation.js';
import { type FeedLine, lineOf } from './line.js';

/** The other reasons to step down belong to the election of another leader. */
const stepDowns: Readonly<Record<string, string>> = {
  'lost-quorum': 'it lost its quorum',
  removed: 'it is no longer a voter',
  'storage-fault': 'it cannot write to its disk',
};

/** An election that ends later than this after a failure has a line of its own, ms. */
const failoverMs = 10_000;
/** A failure may be reported this much later than its effect, ms. */
const reportedWithinMs = 2_000;

/** Adds each change of leader to the line of its cause. Without such a line, the change gets its own. */
export function withLeaders(history: History, until: number, others: FeedLine[]): FeedLine[] {
  const timeline = timelineOf(history);
  const periods = leaderPeriodsOf(timeline, { from: -Infinity, to: until });
  let lines = [...others, ...timeline.tenures.flatMap((tenure) => stepDownLines(tenure, until))];
  for (const election of timeline.elections) {
    const { key, candidate, term, outcome, until: t } = election;
    if (t === null || t > until) continue;
    if (outcome !== 'won') {
      const text = `${candidate} lost a requested election`;
      if (election.cause === 'asked') lines.push(lineOf([{ key, t }], 'leader', text));
      continue;
    }
    const before = periods.findLast((period) => period.term < term);
    const old = timeline.tenures.find((tenure) => tenure.term === before?.term);
    const lostAt = old ? lastMajority(history, old, t) : null;
    const cause = old && causeOf(lines, old, election, lostAt ?? t);
    const text = outcomeOf(election, t, lostAt, cause !== undefined);
    const failover = isFailover(election) ? election : undefined;
    if (!cause) lines.push({ ...lineOf([{ key, t }], 'leader', text), failover });
    else {
      // That the old leader has stepped down is part of the same event.
      lines = lines.filter((line) => line !== cause && line.key !== `${old.key}/end`);
      lines.push({ ...cause, text: `${cause.text}; ${text}`, harmed: [], failover });
    }
  }
  return lines;
}

function stepDownLines({ key, node, to: t, end }: Tenure, until: number): FeedLine[] {
  const reason = stepDowns[end ?? ''];
  if (t === null || t > until || reason === undefined) return [];
  return [lineOf([{ key: `${key}/end`, t }], 'leader', `${node} stepped down: ${reason}`, [node])];
}

/** The line that is nearest in time to the end of the old leader's majority, of those that can explain it. */
function causeOf(
  lines: readonly FeedLine[],
  old: Tenure,
  { cause, until }: Election,
  lostAt: number,
): FeedLine | undefined {
  const electedAt = until ?? lostAt;
  const fits = ({ kind, since }: FeedLine) =>
    cause === 'transfer'
      ? // A leader that is stopped or removed hands over first.
        ['stopped', 'restarted', 'members'].includes(kind)
      : cause !== 'asked' && since <= electedAt;
  const distance = ({ t }: FeedLine) => Math.abs(t - lostAt);
  return lines
    .filter((line) => line.harmed.includes(old.node) && fits(line))
    .filter(({ since }) => since <= lostAt + reportedWithinMs)
    .filter(({ t }) => t >= Math.max(old.from, electedAt - failoverMs))
    .sort((one, other) => distance(one) - distance(other))[0];
}

function outcomeOf(
  { candidate, term, cause, lastLeader }: Election,
  electedAt: number,
  lostAt: number | null,
  followsCause: boolean,
): string {
  if (cause === 'transfer' && followsCause) return `leadership transferred to ${candidate}`;
  if (cause === 'transfer') {
    return `${lastLeader ?? 'The leader'} transferred leadership to ${candidate}`;
  }
  const leads = `${candidate} leads term ${term}`;
  if (lostAt === null) return leads;
  const took = latency(electedAt - lostAt);
  return followsCause
    ? `${candidate} elected after ${took}`
    : `${leads}, after ${took} without a working leader`;
}
