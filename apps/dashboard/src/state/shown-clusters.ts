import type { NodeStatus } from '@quorate/contract';
import type { History } from '../history/history.js';

/**
 * Notices when a new cluster has taken the place of those in a history, for example after `npm start -- --fresh`. Its
 * terms and indexes start again, so the old history would be wrong for it.
 */
export class ShownClusters {
  readonly #ids = new Set<string>();

  constructor(private readonly history: History) {}

  /** Call this with each status, after the history has taken it. */
  areReplacedBy(status: NodeStatus, t: number): boolean {
    const id = dataIdOf(status);
    if (id === null || this.#ids.has(id)) return false;
    const remaining = this.history.viewAt(t).nodes.flatMap((node) => {
      const reports = this.history.nodes.get(node.id);
      const last = reports?.frames.last?.frame.status;
      return last && this.#ids.has(dataIdOf(last) ?? '') ? [reports] : [];
    });
    // Two clusters at the same time are a fault that the page must show.
    const isBeside = remaining.some(({ links }) => links.last?.link === 'open');
    if (this.#ids.size > 0 && !isBeside) return remaining.length === 0;
    this.#ids.add(id);
    return false;
  }
}

/** A restored or recovered cluster continues the terms of the first one. A node without members is still joining. */
function dataIdOf({ members, firstClusterId, clusterId }: NodeStatus): string | null {
  return members.length === 0 ? null : (firstClusterId ?? clusterId);
}
