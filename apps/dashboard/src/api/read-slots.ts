/**
 * A browser opens six connections to the supervisor, and all nodes share them. Reads that hang at a paused node must
 * leave some free, not least for the request that resumes the node.
 */
const maxReadsPerNode = 3;

const running = new Map<string, Set<Promise<unknown>>>();

/** Starts a read as soon as its node has a free slot. Each read has a timeout, so the wait is bounded. */
export async function inReadSlot<T>(nodeUrl: string, read: () => Promise<T>): Promise<T> {
  const reads = running.get(nodeUrl) ?? new Set();
  running.set(nodeUrl, reads);
  while (reads.size >= maxReadsPerNode) await Promise.race(reads).catch(() => undefined);
  const result: Promise<T> = read().finally(() => reads.delete(result));
  reads.add(result);
  return result;
}
