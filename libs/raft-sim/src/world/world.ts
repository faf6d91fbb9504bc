import type { Limits, Timing } from '@quorate/raft';
import type { Journal } from '../journal.js';
import type { Oracles } from '../oracles/oracles.js';
import type { Product } from '../product.js';
import type { ProgramRun } from '../programs/program-run.js';
import type { Random, Span } from '../time/random.js';
import type { Timeline } from '../time/timeline.js';
import type { Weather } from '../weather.js';
import type { WorkloadRun } from '../workload/workload-run.js';
import type { LinkConditions } from './link-conditions.js';
import type { Network } from './network.js';
import type { Spectator } from './spectator.js';

/** Shared by all nodes of one run. */
export interface World {
  readonly timeline: Timeline;
  readonly random: Random;
  readonly journal: Journal;
  readonly links: LinkConditions;
  readonly network: Network;
  readonly oracles: Oracles;
  readonly timing: Timing;
  readonly elections: Weather['elections'];
  readonly limits: Limits;
  readonly leaseReads: boolean;
  readonly hasAutopilot: boolean;
  readonly checksIncarnation: boolean;
  readonly hasInitialMembers: boolean;
  readonly diskMs: Span;
  /** Small, so that a log has many segments. */
  readonly segmentBytes: number;
  /** Batches of at least this size are written at the same time as others. */
  readonly largeBytes: number;
  readonly product: Product;
  readonly workload?: WorkloadRun | undefined;
  /** Instead of a workload, for typed state. */
  readonly programs?: ProgramRun | undefined;
  readonly spectator: Spectator | null;
}
