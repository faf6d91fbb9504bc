import type { Type } from '@nestjs/common';
import type { RaftNodeOptions, ReplicatedState, ReplicateOptions } from '@quorate/raft';

/** Injection token of the options with which `RaftModule` opens its node. */
export const RAFT_OPTIONS = Symbol('RaftNodeOptions');

/** A class that extends `Replicated()`. */
export type StateClass = Type<Pick<ReplicatedState, 'read'>>;

/** How the node behaves in its application. */
export interface ApplicationOptions {
  /** At shutdown, the node stays open for at most this time, until requests and jobs have ended. Default 10,000. */
  readonly drainMs?: number;
  /** Whether to log elections, connections and faults with Nest's logger. Default true. */
  readonly logEvents?: boolean;
}

/** The options of a node with typed state. Those that are required and missing come from `fromEnvironment`. */
export type StateOptions = Partial<ReplicateOptions>;

export type Options<Result = unknown> = ApplicationOptions &
  (RaftNodeOptions<Result> | StateOptions);
