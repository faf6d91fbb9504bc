import type { LogEntry } from '@quorate/contract';
import type { Address } from '../../../api/node-streams.js';
import { readLog } from '../../../api/node-api.js';
import { actionsOf } from './log-cells.js';

const capacity = 1_000;

/** The contents of the entries that the page has shown. Index and term identify an entry on all nodes (paper §5.3). */
export class EntryContents {
  #entries = $state.raw<readonly LogEntry[]>([]);
  /** Whether an entry of a named state has been read. */
  hasActions = $state(false);

  entry(index: number, term: number): LogEntry | null {
    return this.#entries.findLast((entry) => entry.index === index && entry.term === term) ?? null;
  }

  /** Never rejects: without its content, an entry is drawn with its term alone. */
  async read(node: Address, from: number, limit: number): Promise<void> {
    const page = await readLog(node, from, limit).catch(() => null);
    if (page === null) return;
    this.#entries = [...this.#entries, ...page.entries].slice(-capacity);
    this.hasActions ||= page.entries.some(({ text }) => actionsOf(text) !== null);
  }
}
