import type { Member, MemberChange, Written } from '@quorate/contract';
import type { ClusterView } from '../../../history/cluster/cluster-view.js';
import type { Problem } from '../../../api/failure.js';

/** A change of the membership or the leader. */
export type MembershipRequest =
  | { readonly kind: 'change'; readonly changes: readonly MemberChange[] }
  | { readonly kind: 'transfer'; readonly to: string }
  | { readonly kind: 'bootstrap'; readonly id: string };

/** A change and its answer. */
export interface SentRequest {
  readonly key: number;
  readonly request: MembershipRequest;
  /** Index of the configuration that was in force when it was requested. */
  readonly since: number;
  readonly answered: boolean;
  /** Its position in the log, once it is committed. */
  readonly written: Written | null;
  readonly problem: Problem | null;
}

/** The progress of a change, as reported by the nodes. */
export type Progress =
  | { readonly at: 'requested' }
  /** In the leader's log at this index, and in force there: not committed yet. */
  | { readonly at: 'accepted'; readonly index: number }
  /** Committed, and known to so many of the nodes that are up. */
  | {
      readonly at: 'committed';
      readonly index: number;
      readonly known: number;
      readonly of: number;
    }
  /** The requested node leads. */
  | { readonly at: 'handed-over' }
  | { readonly at: 'failed'; readonly problem: Problem };

/** The nodes' reports count more than the answer: a request that timed out may have taken effect. */
export function progressOf(sent: SentRequest, view: ClusterView): Progress {
  const { request, problem } = sent;
  // A transfer stays done when the leader changes again.
  if (request.kind === 'transfer' && sent.answered && !problem) return { at: 'handed-over' };
  const seen =
    request.kind === 'change'
      ? changeSeen(request.changes, sent, view)
      : request.kind === 'transfer'
        ? transferSeen(request.to, view)
        : bootstrapSeen(request.id, view);
  const isCertain = problem?.outcome === 'not-applied' || problem?.code === 'page';
  if (problem && (isCertain || seen === null)) return { at: 'failed', problem };
  return seen ?? { at: 'requested' };
}

function changeSeen(
  changes: readonly MemberChange[],
  { written, since }: SentRequest,
  view: ClusterView,
): Progress | null {
  if (written) return committed(written.index, view);
  const leader = view.nodes.find((node) => node.leads)?.status;
  if (!leader || leader.configurationIndex <= since) return null;
  if (!changes.every((change) => holds(change, leader.members))) return null;
  return leader.configurationCommitted && leader.outgoing === null
    ? committed(leader.configurationIndex, view)
    : { at: 'accepted', index: leader.configurationIndex };
}

function transferSeen(to: string, { leadership }: ClusterView): Progress | null {
  return leadership.leader === to && leadership.confirmed ? { at: 'handed-over' } : null;
}

function bootstrapSeen(id: string, view: ClusterView): Progress | null {
  const leader = view.nodes.find((node) => node.leads)?.status;
  return leader?.id === id ? committed(leader.configurationIndex, view) : null;
}

function committed(index: number, { nodes }: ClusterView): Progress {
  const up = nodes.filter(
    ({ liveness, membership }) =>
      liveness === 'live' && (membership === 'voter' || membership === 'learner'),
  );
  const known = up.filter(
    ({ status }) =>
      status &&
      (status.configurationIndex > index ||
        (status.configurationIndex === index && status.configurationCommitted)),
  );
  return { at: 'committed', index, known: known.length, of: up.length };
}

function holds({ type, id }: MemberChange, members: readonly Member[]): boolean {
  const role = members.find((member) => member.id === id)?.role;
  switch (type) {
    case 'add':
      return role !== undefined;
    case 'promote':
      return role === 'voter';
    case 'demote':
      return role === 'learner';
    case 'remove':
      return role === undefined;
  }
}

export type Operation = MemberChange['type'] | 'transfer' | 'bootstrap';

/** What a change means for one node. */
export function operationsOn(id: string, request: MembershipRequest): Operation[] {
  switch (request.kind) {
    case 'change':
      return request.changes.filter((change) => change.id === id).map(({ type }) => type);
    case 'transfer':
      return request.to === id ? ['transfer'] : [];
    case 'bootstrap':
      return request.id === id ? ['bootstrap'] : [];
  }
}
