import { closestTtl } from '@quorate/client/internals';
import type { RateLimiterOptions } from 'bullmq';
import { numberOf } from '../job-record.js';
import type { Meta, QueueDraft } from './queue-draft.js';

/** The value of `limiter`: how many jobs have started in the period that ends at this time. */
interface Period {
  readonly started: number;
  readonly until: number;
}

/** BullMQ expects this value when no period is running, because Redis reports it as the TTL of a missing key. */
const noPeriod = -2;
/** The key lives this much longer than its period, so that its expiry causes no conflict in a busy queue. */
const ttlMarginMs = 60_000;

/** The queue's own limit replaces that of a worker. */
export function rateLimitOf(meta: Meta, own?: RateLimiterOptions): RateLimiterOptions | undefined {
  return meta.max === undefined ? own : { max: Number(meta.max), duration: Number(meta.duration) };
}

/** Returns how long the rate limit still blocks new jobs. Without `max`, returns the time that the present period has left. */
export function limitedMs(queue: QueueDraft, max?: number): number {
  const period = periodOf(queue);
  if (period === null) return max === undefined ? noPeriod : 0;
  return period.started >= (max ?? 0) ? period.until - queue.now : 0;
}

export function countStart(queue: QueueDraft, { duration }: RateLimiterOptions): void {
  const ms = Math.floor(Math.abs(duration));
  const { started = 0, until = queue.now + ms } = periodOf(queue) ?? {};
  savePeriod(queue, { started: started + 1, until }, ms);
}

export function limitFor(queue: QueueDraft, ms: number): void {
  const period: Period = { started: Number.MAX_SAFE_INTEGER, until: queue.now + numberOf(ms) };
  savePeriod(queue, period, numberOf(ms));
}

export function endLimit(queue: QueueDraft): boolean {
  const existed = periodOf(queue) !== null;
  queue.draft.remove(queue.keys.limiter);
  return existed;
}

/** Whether as many jobs are active as the global concurrency allows. */
export function isMaxed(queue: QueueDraft, { concurrency }: Meta): boolean {
  return concurrency !== undefined && queue.count('active') >= Number(concurrency);
}

/** The TTL ends a period whose end was computed on a clock that was far ahead. */
function savePeriod(queue: QueueDraft, period: Period, durationMs: number): void {
  const ttlMs = closestTtl((durationMs || 0) + ttlMarginMs);
  queue.draft.setJson(queue.keys.limiter, period, { ttlMs });
}

function periodOf(queue: QueueDraft): Period | null {
  const period = queue.draft.getJson(queue.keys.limiter) as Period | null;
  return period && period.until > queue.now ? period : null;
}
