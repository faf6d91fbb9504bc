import { z } from 'zod';

/** Milliseconds; null when nothing was measured in the sampling period. */
const Quantiles = z.object({ p50: z.number().nullable(), p99: z.number().nullable() });

/** Rates of a node over the last sampling period (one second; five while no client is connected), and its current queues and process. */
export const MetricsSample = z.object({
  run: z.string(),
  /** Milliseconds of the node's monotonic clock, at the end of the sampling period. */
  at: z.number(),
  /** Wall clock, milliseconds since 1970. */
  time: z.number(),
  /** Length of the sampling period. */
  overMs: z.number(),
  /** Proposals of this node's clients per second: applied (`rate`) and failed. */
  writes: z.object({ rate: z.number(), failed: z.number(), latency: Quantiles }),
  reads: z.object({ rate: z.number(), failed: z.number(), latency: Quantiles }),
  /** Missing in old recordings. */
  store: z
    .object({
      keys: z.number().int(),
      /** The used part of the quota. */
      usedBytes: z.number(),
      leases: z.number().int(),
      locks: z.number().int(),
      lockWaiters: z.number().int(),
      /** Open streams of this node. */
      watches: z.number().int(),
      /** Entries per second that the full store has refused. Every node counts them when it applies them. */
      quotaRefusals: z.number(),
      /** Requests, streams and connections per second for which this node had no memory. */
      budgetRefusals: z.number(),
    })
    .optional(),
  log: z.object({
    /** Entries per second. */
    committed: z.number(),
    applied: z.number(),
    /** Disk syncs per second. */
    syncs: z.number(),
    /** Duration of a sync. */
    sync: Quantiles,
    /** Entries per sync. */
    batch: z.number().nullable(),
    writtenBytes: z.number(),
  }),
  queues: z.object({
    openCalls: z.number().int(),
    heldMessages: z.number().int(),
    unapplied: z.number().int(),
  }),
  /** Messages per second, by type. */
  sent: z.record(z.string(), z.number()),
  received: z.record(z.string(), z.number()),
  /** Totals since the process started. */
  elections: z.object({
    started: z.number().int(),
    won: z.number().int(),
    leaderChanges: z.number().int(),
  }),
  process: z.object({
    pid: z.number().int(),
    version: z.string(),
    uptimeMs: z.number(),
    /** These three are null for a simulated node, which has no process of its own. */
    rssBytes: z.number().nullable(),
    heapBytes: z.number().nullable(),
    /** Used CPU cores, from 0 to the number of cores. */
    cpu: z.number().nullable(),
    /** Delay of the event loop. It is measured only while a client is connected. */
    loop: Quantiles,
  }),
});
export type MetricsSample = z.infer<typeof MetricsSample>;

/** The samples that a node has kept, oldest first. `at` is the present time of its monotonic clock. */
export const PastMetrics = z.object({ at: z.number(), samples: z.array(MetricsSample) });
export type PastMetrics = z.infer<typeof PastMetrics>;
