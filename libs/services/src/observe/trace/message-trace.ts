import type { TraceRecord } from '@quorate/contract';
import type {
  AppendRequest,
  LostMessage,
  Marks,
  Message,
  PeerTraffic,
  Received,
} from '@quorate/raft';
import { isResponse } from '@quorate/raft/internals';
import { MessageFilter, REQUESTS_PER_SECOND } from './message-filter.js';
import { tracedMessage } from './traced-message.js';

/** Once the rate limit of requests is reached, it accepts the next one after about this time. */
const REST_MS = 1000 / REQUESTS_PER_SECOND;

/** The parts of a Raft node that are read. */
export interface MessagingNode {
  readonly marks: Marks;
  readonly traffic: ReadonlyMap<string, PeerTraffic>;
}

/** Records the messages of a node: some individually, the others as counts. */
export class MessageTrace {
  readonly #filters = new Map<string, MessageFilter>();
  readonly #counts: MessageCounts;
  readonly #tracedEntries = new TracedEntries();
  #lastId = 0;
  #tracedWrites = 0;
  #restsUntil = 0;

  constructor(
    private readonly node: MessagingNode,
    private readonly record: (record: TraceRecord) => void,
  ) {
    this.#counts = new MessageCounts(() => node.traffic);
  }

  /** See `Tap.restsUntil`. */
  get restsUntil(): number {
    return this.#restsUntil;
  }

  /** Call this when a trace starts. Earlier messages are not counted. */
  begin(): void {
    this.#counts.reset();
  }

  /** Records the messages that replicate writes, until the returned function is called. */
  traceWrite(): () => void {
    this.#tracedWrites += 1;
    this.#restsUntil = 0;
    return () => (this.#tracedWrites -= 1);
  }

  /** @returns the trace id of the message, or undefined if it is only counted */
  sent(to: string, message: Message): number | undefined {
    const at = performance.now();
    if (!this.#filter(to).acceptsSent(message, at, this.#isTracedWrite(message))) {
      this.#rest(message, at);
      return undefined;
    }
    if (message.type === 'propose-response' && message.refusal === null) {
      this.#tracedEntries.add(message.index);
      this.#restsUntil = 0;
    }
    this.#counts.exclude(to, 'out', message.type);
    const id = ++this.#lastId;
    this.record({ kind: 'sent', at, id, to, message: tracedMessage(message) });
    return id;
  }

  received({ from, message, traceId }: Received): void {
    const at = performance.now();
    if (!this.#filter(from).acceptsReceived(message, traceId, at)) {
      this.#rest(message, at);
      return;
    }
    this.#counts.exclude(from, 'in', message.type);
    const id = traceId ?? null;
    this.record({ kind: 'received', at, id, from, message: tracedMessage(message) });
  }

  lost({ peer, direction, message, traceId, reason }: LostMessage): void {
    const at = performance.now();
    if (direction === 'out' && traceId === undefined) return;
    if (direction === 'in' && !this.#filter(peer).acceptsReceived(message, traceId, at)) return;
    const id = traceId ?? null;
    this.record({ kind: 'lost', at, id, peer, direction, message: tracedMessage(message), reason });
  }

  /** Records the counts of all other messages, if they are due. */
  recordCounts(): void {
    const at = performance.now();
    const messages = this.#counts.next(at);
    if (messages !== null) this.record({ kind: 'counted', at, messages });
  }

  /** After a request over the rate limit, needs no more of them for a while, unless a traced write is in progress. */
  #rest(message: Message, at: number): void {
    if (isResponse(message) || this.#tracedWrites > 0) return;
    if (this.#tracedEntries.last <= this.node.marks.commit) this.#restsUntil = at + REST_MS;
  }

  #isTracedWrite(message: Message): boolean {
    if (message.type === 'propose-request') return this.#tracedWrites > 0;
    if (message.type !== 'append-request' || message.entries.length === 0) return false;
    return this.#tracedWrites > 0 || this.#tracedEntries.areIn(message);
  }

  #filter(peer: string): MessageFilter {
    return this.#filters.getOrInsertComputed(peer, () => new MessageFilter());
  }
}

type Counts = Extract<TraceRecord, { kind: 'counted' }>['messages'];
type Direction = Counts[number]['direction'];

/** Minimum interval between two records of counts. */
const MIN_COUNTS_INTERVAL_MS = 250;

/** Counts the messages that are not recorded individually, by peer, direction and type. */
class MessageCounts {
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
    if (now - this.#reportedAt < MIN_COUNTS_INTERVAL_MS) return null;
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

const MAX_TRACED_ENTRIES = 64;

/** The latest log entries whose proposal was recorded. Their replication is recorded, too. */
class TracedEntries {
  #indexes: number[] = [];

  /** Index of the latest of these entries; 0 if there is none. */
  get last(): number {
    return this.#indexes.at(-1) ?? 0;
  }

  add(index: number): void {
    this.#indexes.push(index);
    if (this.#indexes.length > MAX_TRACED_ENTRIES) this.#indexes.shift();
  }

  /** Whether the request contains one of these entries. */
  areIn({ prevIndex, entries }: Pick<AppendRequest, 'prevIndex' | 'entries'>): boolean {
    const last = prevIndex + entries.length;
    return this.#indexes.some((index) => index > prevIndex && index <= last);
  }
}
