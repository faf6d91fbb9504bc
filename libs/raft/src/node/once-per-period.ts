import { checkOptions, type OptionNames, plainOptions } from '../check-options.js';
import type { Features } from '../cluster/features.js';
import { callOptions } from '../driver/validate-options.js';
import type { NodeParts } from './node-parts.js';
import type { CallOptions } from '../driver/options.js';
import { newClaimant, onceFeature } from '../replica/sessions/claims.js';
import { oncePerPeriodFeature, runKey } from '../replica/sessions/jobs.js';
import { isKey } from '../replica/sessions/session-entry.js';
import { sessionRules } from '../replica/sessions/session-rules.js';
import { must } from '../driver/settings.js';

/** A node from which the cluster has heard nothing for this time no longer holds back the next runs of its job. */
const runTtlMs = 30_000;
/** The largest number in an entry. */
const maxTime = 2 ** 47 - 1;

/** One period of a job's schedule. Times are in milliseconds since 1970, and must be the same at all nodes. */
export interface Period {
  /** The name of the job, of at most 200 bytes. */
  readonly job: string;
  /** The scheduled time of this run. It identifies the run, also if the schedule changes. */
  readonly start: number;
  /**
   * The scheduled time of the next run. While the feature `once-per-period` is disabled, `end` identifies the current run instead of
   * `start`.
   */
  readonly end: number;
  /** Skips this run if an earlier run of the job, also with `waitForCompletion`, is still in progress at any node. Default false. */
  readonly waitForCompletion?: boolean | undefined;
}

const periodFields: OptionNames<Period> = {
  job: true,
  start: true,
  end: true,
  waitForCompletion: true,
};

/** See `RaftNode.oncePerPeriod`. */
export async function oncePerPeriod<Result, T>(
  node: { readonly features: Features; barrier(options: CallOptions): Promise<unknown> },
  { caller, sessions }: NodeParts<Result>,
  period: Period,
  work: () => T | Promise<T>,
  options: CallOptions,
): Promise<T | undefined> {
  const { job, start, end, waitForCompletion = false } = period;
  // Without the feature `once-per-period`, a run is claimed with `once` and this key.
  const olderKey = `${job} until ${end}`;
  must(
    isKey(job) && isKey(olderKey) && isKey(runKey(job, start)),
    'job',
    '1 to 200 bytes of UTF-8',
  );
  must(Number.isInteger(start) && start >= 0 && start <= maxTime, 'start', 'a whole number of ms');
  must(end >= start, 'end', 'a time from start on');
  must(typeof work === 'function', 'work', 'a function');
  checkOptions('the period', period, periodFields);
  checkOptions('oncePerPeriod', options, callOptions);

  const claimant = newClaimant();
  const isOn = () => node.features.has(oncePerPeriodFeature);
  // A node that has just started may not know yet that the feature is on.
  if (!isOn()) await node.barrier(options);
  // A claim with `once` expires after a day, and does not know whether a run is in progress.
  if (waitForCompletion || end - start > sessionRules.keyTtlMs) {
    await node.features.require(oncePerPeriodFeature, options);
  }
  if (!isOn()) {
    await node.features.require(onceFeature, options);
    const claim = { type: 'claim', key: olderKey, claimant } as const;
    if (!(await sessions.wins(claim, caller.begin(options)))) return undefined;
    // If the feature was switched on before this claim, another node may have claimed the run in the newer way.
    if (!isOn()) return work();
  }

  const ofSession = { ...plainOptions(options, callOptions), ttlMs: runTtlMs };
  const session = waitForCompletion ? await sessions.open(ofSession) : null;
  try {
    const run = { type: 'run', job, start, olderKey, claimant, session: session?.id ?? 0 } as const;
    return (await sessions.wins(run, caller.begin(options))) ? await work() : undefined;
  } finally {
    // A session that cannot be closed expires.
    await session?.close().catch(() => undefined);
  }
}
