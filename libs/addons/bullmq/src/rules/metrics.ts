import type { FinishedStatus } from 'bullmq';
import type { QueueDraft } from './queue-draft.js';

const minuteMs = 60_000;
/** With one point a minute, this is about ten weeks. More points might not fit into one key. */
const maxStoredPoints = 100_000;

/** When the first job of the present minute finished, and how many jobs had finished before it. */
type Mark = readonly [time: number, total: number];

/** Counts a finished job in the metrics. It reads the total only once a minute, so workers seldom conflict. */
export function countFinished(queue: QueueDraft, state: FinishedStatus, maxPoints: number): void {
  const { draft, now } = queue;
  const keys = keysOf(queue, state);
  const mark = draft.getJson(keys.mark) as Mark | null;
  const minutes = mark ? Math.floor(now / minuteMs) - Math.floor(mark[0] / minuteMs) : 0;
  if (mark === null) draft.setJson(keys.mark, [now, 0]);
  else if (minutes > 0) {
    const { total, points } = metricsOf(queue, state);
    const limit = Math.min(maxPoints, maxStoredPoints);
    const idle = Array<number>(Math.min(minutes, limit) - 1).fill(0);
    draft.setJson(keys.points, [...idle, total - mark[1], ...points].slice(0, limit));
    draft.setJson(keys.mark, [now, total]);
  }
  draft.increment(keys.total, 1);
}

/** `points` has the number of jobs in each minute, the latest first. */
function metricsOf(queue: QueueDraft, state: FinishedStatus): { total: number; points: number[] } {
  const { total, points } = keysOf(queue, state);
  return {
    total: Number(queue.draft.get(total)),
    points: (queue.draft.getJson(points) ?? []) as number[],
  };
}

export function keysOf({ keys }: Pick<QueueDraft, 'keys'>, state: FinishedStatus) {
  return {
    total: keys.key('metrics', `${state}/total`),
    mark: keys.key('metrics', `${state}/mark`),
    points: keys.key('metrics', `${state}/points`),
  };
}
