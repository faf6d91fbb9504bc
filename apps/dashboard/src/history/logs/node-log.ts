import { isEvent, type NodeStatus } from '@quorate/contract';
import type { ClusterView } from '../cluster/cluster-view.js';
import type { History } from '../history.js';
import { afterWrite, truncateAfter, type Run, runAt } from './runs.js';

export type ConfigurationKind = 'configuration' | 'joint';

/** The known part of a node's log, and its commit and applied index. */
export interface NodeLog {
  readonly id: string;
  /** Earlier entries are only in the snapshot. */
  readonly first: number;
  readonly last: number;
  /** The last index that the snapshot covers. */
  readonly snapshot: number;
  readonly commit: number;
  readonly applied: number;
  /** The entries that are known to be configurations, by index. */
  readonly configurations: ReadonlyMap<number, ConfigurationKind>;
  /** Runs of equal terms. Entries with unknown terms are missing. */
  readonly runs: readonly Run[];
}

/** The logs of the nodes that have reported one, at the time of the view and in its order. */
export function logsOf(history: History, { nodes, at }: ClusterView): NodeLog[] {
  return nodes.flatMap(({ id, status }): NodeLog | [] => {
    if (!status) return [];
    const last = status.lastIndex;
    const traced = truncateAfter(history.of(id).log.at(at) ?? [], last);
    const isTraced = last === 0 || runAt(traced, last) !== null;
    return {
      id,
      // `firstIndex` is 0 for a log without entries, and skips entries that are only on disk.
      first: Math.min(status.firstIndex || Infinity, status.snapshotIndex + 1),
      last,
      snapshot: status.snapshotIndex,
      commit: status.commitIndex,
      applied: status.appliedIndex,
      configurations: configurationsOf(history, status, at),
      runs: isTraced ? traced : afterWrite(traced, [[last, last, status.lastTerm]]),
    };
  });
}

function configurationsOf(
  history: History,
  status: NodeStatus,
  t: number,
): NodeLog['configurations'] {
  let found: [number, ConfigurationKind][] = [];
  for (const entry of history.events.of(status.id).entries.between(-Infinity, t)) {
    if (entry.kind !== 'event') continue;
    const { event } = entry;
    if (isEvent(event, ['configuration-changed'])) {
      found.push([event.configuration.index, kindOf(event.configuration)]);
    } else if (isEvent(event, ['log-truncated'])) {
      found = found.filter(([index]) => index < event.from);
    }
  }
  return new Map(found).set(status.configurationIndex, kindOf(status));
}

const kindOf = ({ outgoing }: { readonly outgoing: unknown }): ConfigurationKind =>
  outgoing ? 'joint' : 'configuration';

/** null if there is no entry, or its term is unknown. */
export function termAt(log: NodeLog, index: number): number | null {
  return index < log.first || index > log.last ? null : (runAt(log.runs, index)?.[2] ?? null);
}

/** Whether it is the no-op with which a leader begins its term (thesis §6.4). */
export function beginsTerm(log: NodeLog, index: number): boolean {
  const run = runAt(log.runs, index);
  // Only a known entry before it shows that the term changes here.
  return run?.[0] === index && runAt(log.runs, index - 1) !== null;
}
