import type { NodeId } from '../core/entry.js';
import type { CoreEvent } from '../core/event.js';
import type { Input } from '../core/input.js';
import type { Message } from '../core/message.js';
import type { Tuning } from '../core/options.js';
import type { RaftCore } from '../core/raft-core.js';
import type { Replica } from '../replica/sessions/replica.js';
import type { Failures } from './calls/failures.js';
import type { Scheduler } from './clock.js';
import type { RunnerEvent } from './event.js';
import type { Meters } from './observability/meters.js';

/** What the driver offers to its parts. They import this interface, and never the driver that creates them. */
export interface NodeContext {
  readonly id: NodeId;
  /** A part may read the state of the core. It changes that state only through `step`. */
  readonly core: RaftCore;
  readonly replica: Replica<unknown>;
  readonly clock: Scheduler;
  readonly tuning: Tuning;
  readonly meters: Meters;
  readonly failures: Failures;
  /** The leader that this node follows, or itself. */
  readonly leaderId: NodeId | null;
  /** Whether this node is connected to the leader, or leads itself. */
  readonly isLeaderReachable: boolean;
  /** Whether there is a leader, but no connection to it. A forwarded request would be lost without a response. */
  readonly isLeaderCutOff: boolean;
  /** Whether this node is blank and will join a cluster automatically. */
  readonly awaitsCluster: boolean;
  /** Whether this node is removed, and has applied all entries that it can expect. */
  readonly hasLeft: boolean;
  /** Passes an input to the core, and performs its effects. */
  step(input: Input): void;
  send(to: NodeId, message: Message): void;
  /** Reports an event. */
  tell(event: CoreEvent | RunnerEvent): void;
  /** Stops the node. @param what threw the error */
  fail(what: string, cause: unknown): void;
  /** The greatest possible age of this node's state, in milliseconds. */
  staleness(): number;
}
