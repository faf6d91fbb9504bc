import type { LogEntry } from '@quorate/contract';
import type { Address } from '../../../api/node-streams.js';
import { readLog } from '../../../api/node-api.js';

const capacity = 1_000;

/** The contents of the entries that the page has shown. Index and term identify an entry on all nodes (paper §5.3). */
export class EntryContents {
  #entries = $state.raw<readonly LogEntry[]>([]);

  entry(index: number, term: number): LogEntry | null {
    return this.#entries.findLast((entry) => entry.index === index && entry.term === term) ?? null;
  }

  /** Never rejects: without its content, an entry is drawn with its term alone. */
  async read(node: Address, from: number, limit: number): Promise<void> {
    const page = await readLog(node, from, limit).catch(() => null);
    if (page) this.#entries = [...this.#entries, ...page.entries].slice(-capacity);
  }
}
