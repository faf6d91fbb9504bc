import type { LogEntry } from '@quorate/contract';
import { logPage, tracedMessage } from '@quorate/services';
import { type Details, entryKey, startTime } from '../protocol.js';
import type { Links } from './links.js';
import type { Machine } from './machine.js';
import type { RunningNode } from './running-node.js';

/** How many of the latest entries are read from each log. A page shows the values of fewer entries. */
const latestEntries = 30;

/** Collects what only a simulation can show to a page. */
export class DetailCollector {
  readonly #logEnds = new WeakMap<RunningNode, string>();
  readonly #entries = new Map<string, LogEntry>();

  /** Call this after each event: the only node with an entry may crash at the next one. */
  readLog(id: string, node: RunningNode): void {
    const { last, lastTerm } = node.raft.marks;
    const end = `${last}@${lastTerm}`;
    if (this.#logEnds.get(node) === end) return;
    this.#logEnds.set(node, end);
    for (const entry of logPage(node.raft, { limit: latestEntries }).entries) {
      this.#entries.set(entryKey(id, entry.index, entry.term), entry);
    }
  }

  take(links: Links, machines: readonly Machine[]): Details {
    const entries = [...this.#entries];
    this.#entries.clear();
    return {
      entries,
      electionAt: new Map(machines.map(({ id, electionAt }) => [id, wallTime(electionAt)])),
      messages: links.messages.map((flight) => ({
        ...flight,
        message: tracedMessage(flight.message),
        sentAt: startTime + flight.sentAt,
        arrivesAt: startTime + flight.arrivesAt,
        lostAt: wallTime(flight.lostAt),
      })),
    };
  }
}

const wallTime = (ms: number | null) => (ms === null ? null : startTime + ms);
