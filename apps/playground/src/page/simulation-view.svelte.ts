import type { LogEntry } from '@quorate/contract';
import type { MessageInFlight, Simulation } from '@quorate/dashboard/embedding';
import { type Details, entryKey, type Intervention, type Report } from '../protocol.js';

const maxEntries = 10_000;

/** The messages, timers and entries of one run, as the dashboard draws them. */
export class SimulationView implements Simulation {
  isStopped = $state(true);
  #openId = $state<number | null>(null);
  #details = $state.raw<Details | null>(null);
  /** The wrapper is replaced when entries arrive, so that readers are updated. */
  #known = $state.raw({ entries: new Map<string, LogEntry>() });

  constructor(private readonly intervene: (action: Intervention) => void) {}

  receive({ details, speed }: Report): void {
    this.isStopped = speed === 0;
    this.#details = details;
    if (!details?.entries.length) return;
    const { entries } = this.#known;
    for (const [key, entry] of details.entries) entries.set(key, entry);
    for (const oldest of entries.keys()) {
      if (entries.size <= maxEntries) break;
      entries.delete(oldest);
    }
    this.#known = { entries };
  }

  get messages(): readonly MessageInFlight[] {
    return this.#details?.messages ?? [];
  }

  /** The message whose fields are shown, until it arrives. */
  get opened(): MessageInFlight | undefined {
    return this.messages.find(({ id }) => id === this.#openId);
  }

  /** null closes it. */
  openMessage(id: number | null): void {
    this.#openId = id;
  }

  /** See `Details.values`. */
  value(node: string): string | undefined {
    return this.#details?.values?.get(node);
  }

  electionAt(node: string): number | null {
    return this.#details?.electionAt.get(node) ?? null;
  }

  entry(index: number, term: number, node: string): LogEntry | null {
    return this.#known.entries.get(entryKey(node, index, term)) ?? null;
  }

  dropMessage(id: number): void {
    this.intervene({ type: 'drop-message', id });
  }

  expireTimer(node: string): void {
    this.intervene({ type: 'expire-timer', node });
  }
}
