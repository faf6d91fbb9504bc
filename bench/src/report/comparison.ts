import type { Figures } from '../figures.js';
import { type Operation, operations, type Outcome } from '../load/load.js';
import type { Setup } from '../measures/http.js';
import { median, ratio } from '../stats.js';
import type { Target } from './target.js';

interface Comparison {
  readonly ours: Setup;
  readonly theirs: Setup;
  readonly callers: number;
  /** Our lowest rate, as a multiple of theirs. */
  readonly times: Partial<Record<Operation, number>>;
}

const client = 'Quorate with quorate/client';
const embedded = 'Quorate embedded';
const etcd3 = 'etcd with etcd3';
const nats = 'NATS KV with @nats-io/kv';
const propose = "the library's propose";
const comparisons: readonly Comparison[] = [
  { ours: client, theirs: etcd3, callers: 1, times: { writes: 1.2, reads: 1.5 } },
  { ours: client, theirs: nats, callers: 8, times: { writes: 1.3, reads: 1.3 } },
  { ours: client, theirs: nats, callers: 256, times: { writes: 2.5, reads: 5 } },
  { ours: `${client} and TTLs`, theirs: nats, callers: 256, times: { writes: 2.5 } },
  { ours: embedded, theirs: etcd3, callers: 1, times: { writes: 1.8, reads: 3 } },
  { ours: embedded, theirs: propose, callers: 256, times: { writes: 0.4 } },
  {
    ours: 'Quorate with wrk',
    theirs: "etcd's gateway with wrk",
    callers: 256,
    times: { writes: 2 },
  },
];
const maxLocalReadMicroseconds = 10;

/** The targets of the part `http`. */
export function comparisonTargets(figures: Figures): Target[] {
  return [
    ...comparisons.flatMap((comparison) =>
      operations.flatMap((operation) => compared(figures, comparison, operation)),
    ),
    ...localRead(figures),
  ];
}

/** The median of each value over all rounds, and the sum of the errors. */
export function medianOutcome(rounds: readonly Outcome[]): Outcome {
  return {
    rate: median(rounds.map(({ rate }) => rate)),
    p50: median(rounds.map(({ p50 }) => p50)),
    p99: median(rounds.map(({ p99 }) => p99)),
    errors: rounds.reduce((sum, { errors }) => sum + errors, 0),
  };
}

/** The results of all rounds; none if this load was not measured. */
export function roundsOf(
  { http = [] }: Figures,
  setup: Setup,
  operation: Operation,
  callers: number,
): readonly Outcome[] {
  return http.filter(
    (one) => one.setup === setup && one.operation === operation && one.callers === callers,
  );
}

function compared(
  figures: Figures,
  { ours, theirs, callers, times }: Comparison,
  operation: Operation,
): Target[] {
  const least = times[operation];
  const ourRounds = roundsOf(figures, ours, operation, callers);
  const theirRounds = roundsOf(figures, theirs, operation, callers);
  if (least === undefined || ourRounds.length === 0 || theirRounds.length === 0) return [];
  const [our, their] = [medianOutcome(ourRounds), medianOutcome(theirRounds)];
  const rates = (rounds: readonly Outcome[]) => rounds.map(({ rate }) => rate);
  const reached = ratio(rates(ourRounds), rates(theirRounds));
  const checks: Omit<Target, 'what'>[] = [
    { target: `${least} times`, measured: `${reached.toFixed(2)} times`, passed: reached >= least },
  ];
  // The embedded client calls `propose`, so it cannot be faster.
  if (theirs !== propose) {
    checks.push({
      target: 'p99 not higher',
      measured: `p99 ${our.p99.toFixed(2)} against ${their.p99.toFixed(2)} ms`,
      passed: our.p99 <= their.p99,
    });
  }
  // Errors lower a rate, so a win over a system that had some proves nothing.
  if (our.errors + their.errors > 0) {
    checks.push({
      target: 'no errors',
      measured: `${our.errors} against ${their.errors} errors`,
      passed: false,
    });
  }
  return [
    {
      what: `${ours} against ${theirs}: ${operation}, ${callers} at a time`,
      target: checks.map(({ target }) => target).join(', '),
      measured: checks.map(({ measured }) => measured).join(', '),
      passed: checks.every(({ passed }) => passed),
    },
  ];
}

function localRead(figures: Figures): Target[] {
  const rounds = roundsOf(figures, 'Quorate embedded, local reads', 'reads', 1);
  if (rounds.length === 0) return [];
  const { rate, errors } = medianOutcome(rounds);
  const microseconds = 1e6 / rate;
  return [
    {
      what: 'Quorate embedded: a local read',
      target: `under ${maxLocalReadMicroseconds} µs`,
      measured: `${microseconds.toFixed(1)} µs on average${errors === 0 ? '' : `, ${errors} errors`}`,
      passed: microseconds < maxLocalReadMicroseconds && errors === 0,
    },
  ];
}
