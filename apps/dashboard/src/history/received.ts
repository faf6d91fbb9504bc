import type { ProcessList } from '@quorate/contract';
import { type Clocks } from './clocks/clocks.js';
import { type Link, staleAfterMs } from './cluster/observation.js';
import { type EventLog } from './event-log.js';
import { type NodeHistory } from './node-history.js';
import { type Series } from './series.js';

/** The part of the history from which the timeline and past statuses are derived. */
export interface Received {
  readonly events: EventLog;
  readonly supervisor: Series<{ readonly t: number; readonly link: Link }>;
  readonly processes: Series<{ readonly t: number; readonly list: ProcessList }>;
  /** The first reports of recovered nodes. `after` is the time of the node's previous report. */
  readonly recoveries: Series<{
    readonly t: number;
    readonly node: string;
    readonly run: string;
    readonly after: number;
  }>;
  readonly clocks: Clocks;
  /** The history of each node by its id, unsorted. */
  readonly nodes: ReadonlyMap<string, NodeHistory>;
  /** The history of one node. Created on first use. */
  of(id: string): NodeHistory;
  readonly span: { readonly from: number; readonly to: number } | null;
}

/** Whether any node was reporting to the page at a time. None does while the browser sleeps. */
export const wasWatching = ({ nodes }: Received, t: number): boolean =>
  [...nodes.values()]
    .flatMap(({ frames }) => frames.at(t) ?? [])
    .some((heard) => t - (heard.until ?? heard.t) <= staleAfterMs);
