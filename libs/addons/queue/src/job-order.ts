import { type Client, QuorateError } from '@quorate/client';
import { isOutage, nodesOf } from '@quorate/client/internals';

/** After one call of such a kind, its repetitions change nothing, so they need no order. */
export type Repeatable = 'add' | 'get' | 'cancel' | 'retry' | 'remove';

/**
 * The latest calls on a job, which have one kind. Each promise says whether an outage ended them.
 */
interface Latest {
  readonly kind: Repeatable | null;
  readonly first: Promise<boolean>;
  readonly all: Promise<boolean>;
}

/** By the connection and the job's full key, because an application may call `queue` anew. */
const latestByConnection = new WeakMap<object, Map<string, Latest>>();

/**
 * Runs a call on a job after the client's earlier calls on that job. The client's own order does
 * not cover them, because each takes several requests, and `add` shares them with other jobs.
 *
 * Consecutive calls of one kind run together after the first, so that a burst needs no round trip
 * for each call.
 */
export function inJobOrder<T>(
  db: Client,
  jobKey: string,
  kind: Repeatable | null,
  call: () => Promise<T>,
): Promise<T> {
  const jobs = latestByConnection.getOrInsertComputed(nodesOf(db), () => new Map());
  const name = db.prefix + jobKey;
  const earlier = jobs.get(name);
  const isRepeated = kind !== null && earlier?.kind === kind;
  const result = earlier ? runAfter(isRepeated ? earlier.first : earlier.all, db, call) : call();
  const end = result.then(() => false, isOutage);
  const latest: Latest = isRepeated
    ? { ...earlier, all: earlier.all.then(() => end) }
    : { kind, first: end, all: end };
  jobs.set(name, latest);
  void latest.all.then(() => jobs.get(name) === latest && jobs.delete(name));
  return result;
}

/** In an outage, the timeouts of the waiting calls would otherwise add up. */
async function runAfter<T>(earlier: Promise<boolean>, db: Client, call: () => Promise<T>) {
  const lateAt = performance.now() + db.timeoutMs / 2;
  if (!(await earlier) || performance.now() < lateAt) return call();
  const message =
    'The call has waited for an earlier call on the same job, which failed in an outage. Nothing was changed. Try again.';
  throw new QuorateError('timeout', message, { retryable: true });
}
