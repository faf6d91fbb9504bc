import type { Failure, System } from './clusters/cluster.js';
import type { Machine } from './machine.js';
import type { Delays } from './measures/fan-out.js';
import type { HttpFigure } from './measures/http.js';
import type { IdleWatches } from './measures/idle-watches.js';
import type { LargeStore } from './measures/large-store.js';
import type { MassExpiry } from './measures/mass-expiry.js';
import type { Million } from './measures/million.js';
import type { Quiet } from './measures/quiet.js';
import type { TtlFigures } from './measures/ttl.js';
import type { TypedRates } from './measures/typed.js';
import type { WatchScale } from './measures/watch-scale.js';
import type { Outcome } from './load/load.js';
import type { Part } from './options.js';
import type { Plan } from './plan.js';

/** Durations in ms of repeated measurements; none for a system that is not at hand. */
export type Durations = Readonly<Record<System, readonly number[]>>;

/** All results of a run. Parts that were not measured are missing. */
export interface Figures {
  readonly machine: Machine;
  readonly plan: Plan;
  /**
   * The share of processor time, for each part, that the host of this virtual machine used for others ("steal").
   * null where the operating system does not report it.
   */
  readonly withheld: Partial<Record<Part, number | null>>;
  readonly http?: readonly HttpFigure[];
  readonly quiet?: readonly Quiet[];
  readonly typed?: readonly TypedRates[];
  readonly library?: readonly {
    readonly bytes: number;
    readonly outstanding: number;
    readonly rounds: readonly Outcome[];
  }[];
  /** Entries per second in each round: of the log store, and of the plain files of disk.ts for comparison. */
  readonly log?: {
    readonly store: readonly number[];
    readonly raw: readonly number[];
    readonly threaded: readonly number[];
  };
  readonly failover?: Readonly<Record<Failure, Durations>>;
  readonly outage?: Durations;
  readonly fanout?: readonly (Delays & { readonly system: System })[];
  readonly locks?: readonly { readonly locker: string; readonly rate: number }[];
  readonly idle?: IdleWatches;
  readonly streams?: WatchScale;
  readonly expiry?: MassExpiry;
  readonly ttl?: readonly TtlFigures[];
  readonly restart?: { readonly entries: number; readonly ms: number };
  readonly million?: Million;
  readonly large?: readonly LargeStore[];
  readonly watched?: readonly {
    readonly closed: number;
    readonly open: number;
    readonly share: number;
  }[];
  readonly soak?: {
    readonly elections: number;
    readonly slices: readonly {
      readonly rate: number;
      readonly p99: number;
      readonly errors: number;
      readonly rssBytes: number;
    }[];
  };
}
