import type { MembershipChange, NodeId } from '@quorate/raft';

export const actionKinds = [
  'timeouts',
  'stepDowns',
  'heartbeats',
  'crashes',
  'writes',
  'reads',
  'snapshots',
  'transfers',
  'reconnects',
] as const;

export type Change = readonly Exclude<MembershipChange, { type: 'add' }>[];

/** What may happen in the executions of a model. */
export interface Scope {
  /** Default 3. */
  readonly nodes?: number;
  /** The other nodes are voters. */
  readonly learner?: NodeId;
  /** The number of terms with an election, including those of a prepared start. */
  readonly terms: number;
  /** How often each kind of action may happen in one execution. Default 0. */
  readonly allows: Partial<Record<(typeof actionKinds)[number], number>>;
  /** The membership changes that a leader may be asked for, at any time and repeatedly. */
  readonly changes?: readonly Change[];
  readonly preVote?: boolean;
  /** Whether a disk write completes in a step of its own. Otherwise it completes immediately. */
  readonly slowDisks?: boolean;
  /** Whether a message is still delivered when its receiver has stored a later term. */
  readonly oldMessages?: boolean;
  readonly maxAppendEntries?: number;
}

/** What may happen in an execution, such as "nodes: 3, terms: 2, timeouts: any, preVote". */
export function describeScope(scope: Scope): string {
  const { nodes = 3, terms, allows, changes = [], preVote, slowDisks, oldMessages } = scope;
  const limits = {
    nodes,
    terms,
    ...allows,
    ...(changes.length > 0 && { changes: changes.length }),
  };
  return [
    ...Object.entries(limits).map(([name, most]) => `${name}: ${most === Infinity ? 'any' : most}`),
    ...Object.entries({ preVote, slowDisks, oldMessages }).flatMap(([name, is]) =>
      is ? name : [],
    ),
  ].join(', ');
}
