import type { Entries, HardState, LogIndex, NodeId, Term } from './entry.js';
import type { CoreEvent } from './event.js';
import type { Outbound, Refusal } from './message.js';
import type { LogBase, SnapshotTask } from './snapshot.js';

/**
 * One write to the log store. The entries replace all entries from the first of their indexes on. So the log is the
 * result of replaying all writes in order.
 */
export interface LogWrite {
  /** Increases by one with every write of this core. */
  readonly id: number;
  /** Term and vote if they have changed. Written together with the entries, in one sync (paper figure 2). */
  readonly hardState: HardState | null;
  /** If not null, discard the whole log: it was replaced by a snapshot that ends with this entry (paper figure 13). */
  readonly base: LogBase | null;
  /** The commit index, so that a restarted node can apply entries immediately. A change of it alone causes no write. */
  readonly commit: LogIndex;
  readonly entries: Entries;
}

/** The response to a caller's request. Each request gets exactly one. */
export type Answer =
  /**
   * The commands of the request, or its configuration, were appended from `index` on in `term`. They are committed if,
   * and only if, an entry of that term is applied at that index.
   */
  | {
      readonly type: 'appended';
      readonly id: number;
      readonly index: LogIndex;
      readonly term: Term;
    }
  /** The read may be executed once the state machine has applied the entry at `index` (thesis §6.4). */
  | { readonly type: 'readable'; readonly id: number; readonly index: LogIndex }
  | { readonly type: 'done'; readonly id: number }
  /** The request was not executed and will not be. */
  | {
      readonly type: 'refused';
      readonly id: number;
      readonly refusal: Refusal;
      /** See `MembershipResponse`. */
      readonly unconfirmed?: readonly NodeId[];
    };

/** What the driver must do after one step. Each message has the id of the write that must be durable before it is sent. */
export interface Effects {
  write: LogWrite | null;
  messages: Outbound[];
  snapshots: SnapshotTask[];
  /** Newly committed entries in order. Each entry is returned once. */
  committed: Entries;
  answers: Answer[];
  events: CoreEvent[];
}
