import type { Written } from '@quorate/contract';
import type { History } from '../../../history/history.js';
import type { NodeHistory } from '../../../history/node-history.js';

/** A write from this page, followed through the cluster. */
export interface FollowedWrite {
  /** The name that was sent with the request. Traces of the nodes use it. */
  readonly trace: string;
  /** Page time. */
  readonly sentAt: number;
  /** The node's answer. A node answers after the write is committed and applied. */
  readonly answered: (Written & { readonly at: number }) | null;
}

/** The reported progress of a write; times are page time. */
export interface WriteProgress {
  /** In the leader's log. */
  readonly accepted: (Written & { readonly at: number }) | null;
  /** Stored by a quorum: it cannot be lost any more. */
  readonly committedAt: number | null;
  /** Nodes that have applied it, in this order. */
  readonly applied: readonly { readonly node: string; readonly at: number }[];
}

/** The times of the steps are searched for this long after the request, ms. */
const followedMs = 60_000;
/** Clocks of other machines may be behind by this much, ms. */
const slackMs = 10_000;

/** @param members the nodes that should apply it */
export function progressOf(
  history: History,
  write: FollowedWrite,
  members: readonly string[],
  until: number,
): WriteProgress {
  const span = { from: write.sentAt - slackMs, to: Math.min(until, write.sentAt + followedMs) };
  const answered = write.answered && write.answered.at <= until ? write.answered : null;
  const accepted = placedIn(history, write.trace, span) ?? answered;
  if (!accepted) return { accepted: null, committedAt: null, applied: [] };
  if (!answered && !isCommitted(history, accepted, span)) {
    return { accepted, committedAt: null, applied: [] };
  }
  const reached = (what: 'commit' | 'applied') =>
    members
      .flatMap((node) => {
        const known = history.nodes.get(node);
        const at = known ? firstReaching(known, what, accepted.index, span) : null;
        return at === null ? [] : [{ node, at: Math.max(at, accepted.at) }];
      })
      .sort((one, other) => one.at - other.at);
  const committedAt = reached('commit')[0]?.at ?? answered?.at ?? accepted.at;
  return { accepted, committedAt, applied: reached('applied') };
}

interface Span {
  readonly from: number;
  readonly to: number;
}

function placedIn(history: History, trace: string, { from, to }: Span): WriteProgress['accepted'] {
  for (const node of history.nodes.values()) {
    for (const { t, record } of node.trace.between(from, to)) {
      if (record.kind === 'placed' && record.trace === trace) {
        return { index: record.index, term: record.term, at: t };
      }
    }
  }
  return null;
}

/** A later leader may replace the entry at an index, but the leader of its term never does. */
function isCommitted(history: History, { index, term }: Written, { from, to }: Span): boolean {
  return [...history.nodes.values()].some((node) =>
    node.frames
      .between(from, to)
      .some(
        ({ frame: { status } }) =>
          status.role === 'leader' && status.term === term && status.commitIndex >= index,
      ),
  );
}

/** When a node first reported this progress, in its trace or in a status. */
function firstReaching(
  node: NodeHistory,
  what: 'commit' | 'applied',
  index: number,
  { from, to }: Span,
): number | null {
  const mark = node.trace
    .between(from, to)
    .find(({ record }) => record.kind === 'mark' && record[what] >= index);
  const frame = node.frames
    .between(from, to)
    .find(
      ({ frame: { status } }) =>
        status[what === 'commit' ? 'commitIndex' : 'appliedIndex'] >= index,
    );
  const times = [mark?.t, frame?.t].filter((t) => t !== undefined);
  return times.length === 0 ? null : Math.min(...times);
}
