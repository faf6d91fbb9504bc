import type { TraceRecord } from '@quorate/contract';
import type { PeerTraffic } from '@quorate/raft';

type Counts = Extract<TraceRecord, { kind: 'counted' }>['messages'];
type Direction = Counts[number]['direction'];

/** Minimum interval between two records of counts. */
const MIN_INTERVAL_MS = 250;

/** Counts the messages that are not recorded individually, by peer, direction and type. */
export class MessageCounts {
  /** Number of messages that are already in the trace, as single records or in counts. */
  #reported = new Map<string, number>();
  #reportedAt = -Infinity;

  /** @param traffic the total numbers of messages since the node started */
  constructor(private readonly traffic: () => ReadonlyMap<string, PeerTraffic>) {}

  /** Starts counting from zero, for a new trace. */
  reset(): void {
    this.#reported.clear();
    this.#countNew();
  }

  /** Excludes a message that has a record of its own. */
  exclude(peer: string, direction: Direction, type: string): void {
    const key = keyOf(peer, direction, type);
    this.#reported.set(key, (this.#reported.get(key) ?? 0) + 1);
  }

  /** The messages since the previous call, or null if there are none or the interval is not over. */
  next(now: number): Counts | null {
    if (now - this.#reportedAt < MIN_INTERVAL_MS) return null;
    this.#reportedAt = now;
    const counts = this.#countNew();
    return counts.length === 0 ? null : counts;
  }

  /** Counts the messages that are not reported yet, and marks them as reported. */
  #countNew(): Counts {
    const counts: Counts = [];
    for (const [peer, { sent, received }] of this.traffic()) {
      for (const [direction, totals] of [
        ['out', sent],
        ['in', received],
      ] as const) {
        for (const [type, total] of Object.entries(totals)) {
          const key = keyOf(peer, direction, type);
          const count = total - (this.#reported.get(key) ?? 0);
          this.#reported.set(key, total);
          if (count > 0) counts.push({ peer, direction, type, count });
        }
      }
    }
    return counts;
  }
}

function keyOf(peer: string, direction: Direction, type: string): string {
  return `${direction} ${type} ${peer}`;
}
