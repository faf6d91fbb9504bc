// The messages between the page and the worker with the cluster.

import type { LogEntry } from '@quorate/contract';
import type { MessageInFlight } from '@quorate/dashboard/embedding';
import type { MessageType, Role } from '@quorate/raft';
import type { Job } from '@quorate/raft-sim/job';
import type { Attempt, Board, Move } from './puzzles/board.js';
import type { ScriptProgress } from './scripts/progress.js';

/** The wall clock at the start of every run, ms. A fixed time, so that a link to a moment works for everybody. */
export const startTime = Date.UTC(2026, 0, 1, 12);

/** A request to a node or the supervisor. */
export interface ClusterRequest {
  /** null for the supervisor. */
  readonly node: string | null;
  readonly method: string;
  /** Path and query. The supervisor's path begins after the folder of the page. */
  readonly path: string;
  /** The names are in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array | null;
}

export interface ClusterAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Uint8Array | null;
}

/** The planted faults with which a visitor can start a cluster. */
export const faultNames = [
  'votes-for-any-log',
  'takes-refusals-for-votes',
  'forgets-its-vote',
  'leads-on-in-a-later-term',
  'spreads-its-whole-commit',
  'counts-older-terms',
] as const;
export type FaultName = (typeof faultNames)[number];

/** What a visitor can do only to a simulated cluster. */
export type Intervention =
  | { readonly type: 'drop-message'; readonly id: number }
  | { readonly type: 'expire-timer'; readonly node: string };

/** Something that the visitor does to the cluster. */
export type Action = Intervention | { readonly type: 'request'; readonly request: ClusterRequest };

/** `at` is in milliseconds since the start. */
export type RecordedAction = Action & { readonly at: number };

/** Everything that determines a run, and a time in it. */
export interface Moment {
  readonly seed: number;
  /** Name of the fault that all nodes have; null for none. */
  readonly fault: string | null;
  /** The run of the simulator; null for a cluster of the visitor. */
  readonly job: Job | null;
  /** The id of the lesson that the run follows. Its setup replaces `seed` and `fault`. */
  readonly script?: string;
  /** The run continues after `until`, up to the stop of this step of its script. */
  readonly step?: number | undefined;
  /** The puzzle that the run plays. It replaces all other fields. */
  readonly puzzle?: Attempt;
  /** A run of the lab, which the worker checks and plays to its end. It replaces all other fields. */
  readonly lab?: unknown;
  readonly actions: readonly RecordedAction[];
  /** Milliseconds since the start. */
  readonly until: number;
}

export type ToWorker =
  /** Replays a run from its start, and pauses at the moment. All its reports have the number `run`. */
  | { readonly type: 'open'; readonly run: number; readonly moment: Moment }
  /** The page has handled a report of a replay. */
  | { readonly type: 'seen' }
  | { readonly type: 'intervene'; readonly action: Intervention }
  | { readonly type: 'request'; readonly id: number; readonly request: ClusterRequest }
  /** @param node null for the supervisor */
  | { readonly type: 'connect'; readonly socket: number; readonly node: string | null }
  | {
      readonly type: 'emit';
      readonly socket: number;
      readonly name: string;
      readonly message: unknown;
    }
  | { readonly type: 'close'; readonly socket: number }
  /** 1 is real time, 0 pauses the cluster. */
  | { readonly type: 'speed'; readonly speed: number }
  /** Runs a script to its next stop at once. */
  | { readonly type: 'skip' }
  /** Makes a move in a puzzle. */
  | { readonly type: 'move'; readonly move: Move }
  /** Runs a paused cluster until something visible happens. */
  | { readonly type: 'step' };

export type FromWorker =
  /** @param answer null if nothing answers there */
  | { readonly type: 'answer'; readonly id: number; readonly answer: ClusterAnswer | null }
  | {
      readonly type: 'heard';
      readonly socket: number;
      readonly name: string;
      readonly message: unknown;
    }
  | { readonly type: 'recorded'; readonly action: RecordedAction };

/** A safety property of the paper's figure 3 that does not hold. */
export interface SafetyViolation {
  readonly rule: string;
  readonly detail: string;
  /** Milliseconds since the start. */
  readonly at: number;
}

/** The type of a message. A pre-vote has the types of a vote, so it gets names of its own. */
export type MessageName = MessageType | `pre-vote-${'request' | 'response'}`;

/** Something that a node has done in a step. */
export type NodeChange = { readonly node: string } & (
  | { readonly type: 'started' | 'stopped' }
  | { readonly type: 'received' | 'sent'; readonly peer: string; readonly message: MessageName }
  | { readonly type: 'role'; readonly role: Role; readonly term: number }
  | { readonly type: 'appended'; readonly index: number; readonly term: number }
  | { readonly type: 'stored' | 'committed'; readonly index: number }
);

/** What no real node could report. Times are those of the wall clock. */
export interface Details {
  readonly messages: readonly MessageInFlight[];
  readonly electionAt: ReadonlyMap<string, number | null>;
  /** The value that each node has applied. Missing without a script. */
  readonly values?: ReadonlyMap<string, string | undefined>;
  /** The latest entries of the logs that have changed since the last report. */
  readonly entries: readonly (readonly [key: string, LogEntry])[];
}

export const entryKey = (node: string, index: number, term: number) => `${node} ${index}@${term}`;

/** Everything that the worker reports of one moment. */
export interface Report {
  readonly run: number;
  /** Milliseconds since the start. */
  readonly elapsedMs: number;
  readonly speed: number;
  /** Whether the worker still replays the past of this run. */
  readonly replaying: boolean;
  /** null without a script. */
  readonly progress: ScriptProgress | null;
  /** null unless the run is a puzzle. */
  readonly board: Board | null;
  /** What the latest step has done; null once something else has happened. */
  readonly lastStep: readonly NodeChange[] | null;
  /** null in a run of the simulator. */
  readonly details: Details | null;
  readonly violations: readonly SafetyViolation[];
  readonly messages: readonly FromWorker[];
}
