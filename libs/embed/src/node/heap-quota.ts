import { constants, performance, PerformanceObserver } from 'node:perf_hooks';
import * as vm from 'node:vm';
import { heapUse } from '@quorate/raft/internals';
import type { MemoryPlan } from '@quorate/settings';

const MIB = 1024 * 1024;
/** A heap that is full for less than this time is a peak, and lowers nothing. */
const peakMs = 5000;
/** While the quota is lowered, the heap is measured at least this often. An idle process would not collect its garbage. */
const loweredMs = 30_000;
/** Above this share of the heap, a process does little else than collect garbage. */
const usableShare = 0.85;
/** A second copy of the store takes at most this many bytes of heap for each counted byte. */
const heapPerCounted = 1.75;
/** For the requests and the collector's own needs while a member holds two copies. */
const reserveBytes = 32 * MIB;
/** Such a small store does not end a process, and its locks must keep working. */
const leastBytes = 8 * MIB;

/** The heap after a full collection, and what the store counted then. */
export interface Reading {
  readonly at: number;
  readonly heapBytes: number;
  readonly storeBytes: number;
}

/** The quota for which the heap has room. The store's count is only an estimate, and an application may share the heap. */
export class HeapQuota {
  bytes: number;
  /** When the next reading is needed, in milliseconds. null if the process's own collections suffice. */
  nextReadingMs: number | null = null;
  /** The quotas that the readings of the last `peakMs` allow, and the reading before them. */
  readonly #recent: { at: number; bytes: number }[];

  constructor(private readonly plan: Pick<MemoryPlan, 'heap' | 'quotaBytes'>) {
    this.bytes = plan.quotaBytes;
    this.#recent = [{ at: -Infinity, bytes: plan.quotaBytes }];
  }

  /** Returns whether the quota has changed. */
  add(reading: Reading): boolean {
    const { plan, bytes: before } = this;
    const recent = this.#recent;
    const { at, heapBytes, storeBytes } = reading;
    const latest = this.#allowed(storeBytes + this.#roomAt(reading), storeBytes);
    recent.push({ at, bytes: latest });
    while ((recent[1]?.at ?? at) <= at - peakMs) recent.shift();
    const lasting = Math.max(...recent.map(({ bytes }) => bytes));
    // Even during a peak, a store that grows fast must not take the rest of the heap.
    const isNearlyFull = heapBytes > plan.heap * usableShare;
    const urgent = isNearlyFull
      ? this.#allowed(storeBytes + this.#stepBytes, storeBytes)
      : Infinity;
    const wanted = Math.min(lasting, urgent);
    if (wanted === plan.quotaBytes || this.#differs(wanted, storeBytes)) this.bytes = wanted;

    if (isNearlyFull || this.#differs(latest, storeBytes)) this.nextReadingMs = peakMs;
    else this.nextReadingMs = this.bytes < plan.quotaBytes ? loweredMs : null;
    return this.bytes !== before;
  }

  get #stepBytes(): number {
    return this.plan.heap / 32;
  }

  /** How far the store can grow. A member that installs a snapshot or applies a large change holds the store twice. */
  #roomAt({ heapBytes, storeBytes }: Reading): number {
    const { heap } = this.plan;
    const secondCopy = Math.min(heapBytes, storeBytes * heapPerCounted);
    const forBoth = heap - reserveBytes - heapBytes - secondCopy;
    return Math.min(forBoth / 2, heap * usableShare - heapBytes);
  }

  /** Never lowered below the present size of the store, so that a removal makes room at once. */
  #allowed(bytes: number, storeBytes: number): number {
    const least = Math.max(leastBytes, Math.min(storeBytes, this.bytes));
    return Math.floor(Math.min(Math.max(bytes, least), this.plan.quotaBytes));
  }

  /** Each new quota is a change of the configuration. It is worth one only if it halves or doubles the room. */
  #differs(bytes: number, storeBytes: number): boolean {
    const room = Math.min(bytes, this.bytes) - storeBytes;
    return Math.abs(bytes - this.bytes) > Math.max(this.#stepBytes, room);
  }
}

/** Gives the quota a reading after each full collection, until `ended` aborts. */
export function watchHeap(
  quota: HeapQuota,
  storeBytes: () => number,
  changed: (reading: Reading) => void,
  ended: AbortSignal,
): void {
  let timer: NodeJS.Timeout | undefined;
  const observer = new PerformanceObserver((list) => {
    if (!list.getEntries().some(isFullCollection)) return;
    const heapBytes = heapUse().usedBytes;
    const reading = { at: performance.now(), heapBytes, storeBytes: storeBytes() };
    if (quota.add(reading)) changed(reading);
    clearTimeout(timer);
    if (quota.nextReadingMs !== null) timer = setTimeout(collect, quota.nextReadingMs).unref();
  });
  if (ended.aborted) return;
  observer.observe({ type: 'gc' });
  ended.addEventListener('abort', () => {
    observer.disconnect();
    clearTimeout(timer);
  });
}

function isFullCollection(entry: object): boolean {
  return (
    (entry as { detail: { kind: number } }).detail.kind === constants.NODE_PERFORMANCE_GC_MAJOR
  );
}

/** This is the only public way to start a collection that runs in steps. Without it, the next collection gives the reading. */
function collect(): void {
  (vm as Partial<typeof vm>).measureMemory?.({ execution: 'eager' }).catch(() => undefined);
}
