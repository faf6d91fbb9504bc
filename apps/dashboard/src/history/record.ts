import type {
  EventBatch,
  MetricsSample,
  PrefixLimit,
  ProcessList,
  StatusFrame,
  TraceBatch,
} from '@quorate/contract';
import type { TimedLink } from './node-history.js';

/** Everything that a page can receive, with its page time. A history consists only of these records. */
export type HistoryRecord = { readonly t: number } & (
  | ({ readonly kind: 'supervisor' } & Omit<TimedLink, 'problem'>)
  | { readonly kind: 'processes'; readonly list: ProcessList }
  | ({ readonly kind: 'link'; readonly node: string } & TimedLink)
  | {
      readonly kind: 'frame';
      readonly node: string;
      readonly frame: StatusFrame;
      /** The time of the last removed frame that followed this one. */
      readonly until?: number;
      /** The earliest page time at which it can have been sent. Missing in a recording or a simulation, whose times are final. */
      readonly sentAfter?: number;
    }
  | { readonly kind: 'events'; readonly node: string; readonly batch: EventBatch }
  | { readonly kind: 'trace'; readonly node: string; readonly batch: TraceBatch }
  | { readonly kind: 'metrics'; readonly node: string; readonly sample: MetricsSample }
  | { readonly kind: 'limits'; readonly items: readonly PrefixLimit[] }
);

/** What a record changes: a role or state, the list of events, only numbers, or nothing. */
export type RecordEffect = 'state' | 'event' | 'numbers' | 'none';
