import type { NodeProcess, NodeStatus } from '@quorate/contract';
import type { KvStateMachine, WatchHub } from '@quorate/kv';
import type { TraceService } from '@quorate/observe';
import type { RaftNode } from '@quorate/raft';
import type { Timeline } from '@quorate/raft-sim/parts';
import type { ClusterAnswer, ClusterRequest, SafetyViolation } from '../protocol.js';

/** What a page watches of a running node. */
export interface WatchedNode {
  /** Id of this run of the node. */
  readonly run: string;
  readonly raft: Pick<
    RaftNode<unknown>,
    'eventsAfter' | 'lastEventSeq' | 'log' | 'marks' | 'metrics' | 'status' | 'traffic'
  >;
  readonly store: KvStateMachine;
  /** A run of the simulator has none. */
  readonly watches?: WatchHub;
  readonly trace: TraceService;
  readonly status: NodeStatus;
}

export interface WatchedMachine {
  readonly id: string;
  /** null while no node runs. */
  readonly node: WatchedNode | null;
  readonly isPaused: boolean;
  describe(): NodeProcess;
}

/** A run that a page can watch: of the visitor's own cluster, or of the simulator. */
export interface Run {
  readonly timeline: Timeline;
  readonly machines: readonly WatchedMachine[];
  readonly violations: readonly SafetyViolation[];
  /** Whether its time has ended. */
  readonly isOver: boolean;
  /** Starts the nodes. Resolves when the page can connect to them. */
  begin(): Promise<void>;
  /** Runs all events up to a time. */
  runUntil(time: number): Promise<void>;
  /**
   * @returns null if nothing answers there
   * @throws the errors of the library, and HttpError
   */
  answer(request: ClusterRequest): Promise<ClusterAnswer | null>;
}

/** Changes with every message, every event of a node and every change of a log. */
export function activityOf({ machines }: Run): string {
  return machines.map(({ node }) => nodeActivity(node)).join();
}

function nodeActivity(node: WatchedNode | null): string {
  if (node === null) return '';
  const { marks, lastEventSeq, traffic } = node.raft;
  const messages = [...traffic.values()].flatMap(({ sent, received }) => [
    ...Object.values(sent),
    ...Object.values(received),
  ]);
  return JSON.stringify([marks, lastEventSeq, messages]);
}
