import { totalmem } from 'node:os';
import { sizeText } from '@quorate/contract';
import type { Limits } from '@quorate/raft';
import { heapUse } from '@quorate/raft/internals';

const MIB = 1024 * 1024;

/** What this process may use, in bytes. */
export interface Memory {
  /** The limit of its container, or the memory of the machine. */
  readonly total: number;
  readonly heap: number;
}

/** How a node divides its memory: see docs/reference/memory.md. */
export interface MemoryPlan extends Memory {
  readonly quotaBytes: number;
  /** For all that the requests, streams and connections of clients keep alive. */
  readonly budgetBytes: number;
  /** The limit for each kind of recent data: uncommitted entries, applied ones, and the history of watches. */
  readonly bufferBytes: number;
}

export function memoryOfProcess(): Memory {
  // Without a limit, this is 0, undefined or a huge number, depending on the system.
  const container = process.constrainedMemory() || Infinity;
  return { total: Math.min(container, totalmem()), heap: heapUse().limitBytes };
}

export function planMemory(memory: Memory, quotaBytes = defaultQuota(memory)): MemoryPlan {
  const share = Math.min(memory.total / 32, memory.heap / 16, 128 * MIB);
  // The largest request must fit.
  const bufferBytes = Math.max(wholeMebibytes(share), 8 * MIB);
  return { ...memory, quotaBytes, budgetBytes: budget(memory), bufferBytes };
}

/** Most of what a small node has beside its store and the program. The largest request fits into the minimum. */
function budget({ total, heap }: Memory): number {
  const bytes = Math.min(48 * MIB + (total * 3) / 32, (heap * 3) / 8);
  return Math.max(wholeMebibytes(bytes), 72 * MIB);
}

/**
 * A node that receives a snapshot holds the store twice. The log and uncollected garbage can each be as large again, but
 * are mostly outside the heap. The fixed amounts are for the program and its requests.
 */
function defaultQuota({ total, heap }: Memory): number {
  const bytes = Math.min((total - 256 * MIB) / 4, (heap - 96 * MIB) / 2);
  return Math.max(wholeMebibytes(bytes), 8 * MIB);
}

function wholeMebibytes(bytes: number): number {
  return Math.floor(bytes / MIB) * MIB;
}

/** The latest entries are in memory too, and the library's defaults are too large for a small container. */
export function logLimits({ bufferBytes }: MemoryPlan): Partial<Limits> {
  const bytes = Math.min(bufferBytes, 64 * MIB);
  return { maxUncommittedBytes: bytes, snapshotBytes: bytes, snapshotPercent: 100 };
}

/** The size of each of the two histories: that of the watches, and that of the keys. */
export function historyBytes({ bufferBytes }: MemoryPlan): number {
  return Math.min(bufferBytes / 2, 32 * MIB);
}

export function describeMemory({ total, heap }: Memory): string {
  return `${sizeText(total)} of memory and a heap limit of ${sizeText(heap)}`;
}

export function memoryWarnings(plan: MemoryPlan): string[] {
  const safe = defaultQuota(plan);
  if (plan.quotaBytes <= safe) return [];
  return [
    `QUORATE_QUOTA is ${sizeText(plan.quotaBytes)}, but with ${describeMemory(plan)}, only ${sizeText(safe)} is safe. This node may run out of memory before it rejects writes.`,
  ];
}
