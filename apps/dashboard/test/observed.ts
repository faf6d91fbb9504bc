import type { NodeProcess, NodeStatus, ProcessList } from '@quorate/contract';
import { History } from '../src/history/history.js';
import type { ClusterView } from '../src/history/cluster/cluster-view.js';
import { frame, leading, process, status } from './fixtures.js';

export interface Seen {
  /** null for a node that the supervisor has not started. */
  readonly process?: NodeProcess | null;
  /** Its latest status; null without one. */
  readonly words?: NodeStatus | null;
  /** Age of the status, ms. */
  readonly ageMs?: number;
}

/** What the supervisor lists beside its processes. */
export type Listed = Omit<ProcessList, 'processes'>;

/** The present in tests, page time. */
export const now = 1_700_000_010_000;

/** The view of a cluster; by default, of three healthy nodes with n1 as leader. */
export function observed(seen: Record<string, Seen> = {}, listed: Listed = {}): ClusterView {
  return observedHistory(seen, listed).viewAt(now);
}

export function observedHistory(seen: Record<string, Seen> = {}, listed: Listed = {}): History {
  const all: Record<string, Seen> = { n1: { words: leading() }, n2: {}, n3: {}, ...seen };
  const history = new History();
  const t = now - 10_000;
  history.take({ t, kind: 'supervisor', link: 'open' });
  const processes = Object.entries(all).flatMap(([id, one]) =>
    one.process === null ? [] : (one.process ?? process(id)),
  );
  history.take({ t, kind: 'processes', list: { processes, ...listed } });
  for (const [node, { words = status(node), ageMs = 100 }] of Object.entries(all)) {
    if (words === null) continue;
    history.take({ t, kind: 'link', node, link: 'open', problem: null });
    history.take({ t: now - ageMs, kind: 'frame', node, frame: frame(words) });
  }
  return history;
}
