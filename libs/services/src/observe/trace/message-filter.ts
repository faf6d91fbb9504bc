import { answeredKey, requestKeys } from '@quorate/contract';
import type { Message } from '@quorate/raft';
import { isResponse, isSeldom } from '@quorate/raft/internals';
import { RateLimit } from './rate-limit.js';
import { tracedMessage } from './traced-message.js';

/** Limit for common requests other than heartbeats, for each peer and direction. */
export const REQUESTS_PER_SECOND = 8;
/** Enough for all heartbeats of an idle leader. A separate limit, because the other messages matter more. */
const HEARTBEATS_PER_SECOND = 12;
/** Additional limit for the messages of traced writes. */
const TRACED_WRITES_PER_SECOND = 500;
const BURST = 60;
/** Maximum number of recorded requests whose answers are still expected. */
const MAX_OPEN_REQUESTS = 512;
/** A peer that has sent a trace id in this time is being traced. */
const TRACED_PEER_MS = 2000;

/** Limits for the common messages in one direction. */
class MessageLimits {
  readonly #heartbeats = new RateLimit(HEARTBEATS_PER_SECOND, BURST);
  readonly #others = new RateLimit(REQUESTS_PER_SECOND, BURST);

  take({ type }: Message, now: number): boolean {
    const isHeartbeat = type === 'heartbeat' || type === 'heartbeat-response';
    return (isHeartbeat ? this.#heartbeats : this.#others).take(now);
  }
}

/**
 * Decides which messages between this node and one peer are recorded individually; the others are only counted. The
 * sender decides and adds a trace id to the message, so that both nodes record the same messages. The receiver
 * decides only if the sender is not being traced.
 */
export class MessageFilter {
  readonly #sent = new MessageLimits();
  readonly #tracedWrites = new RateLimit(TRACED_WRITES_PER_SECOND, BURST);
  readonly #receivedWithoutId = new MessageLimits();
  /** Keys of the peer's recorded requests that this node has not answered yet. */
  readonly #openRequests = new Set<string>();
  #lastTraceIdAt = -Infinity;

  /** @param isTracedWrite whether the message belongs to a traced write */
  acceptsSent(message: Message, now: number, isTracedWrite: boolean): boolean {
    if (isSeldom(message)) return true;
    if (isResponse(message)) return this.#answersRecordedRequest(message);
    return (isTracedWrite && this.#tracedWrites.take(now)) || this.#sent.take(message, now);
  }

  acceptsReceived(message: Message, traceId: number | undefined, now: number): boolean {
    if (traceId !== undefined) this.#lastTraceIdAt = now;
    const isAccepted =
      traceId !== undefined || isSeldom(message) || this.#acceptsWithoutId(message, now);
    if (isAccepted && !isResponse(message) && !isSeldom(message)) this.#expectAnswer(message);
    return isAccepted;
  }

  #answersRecordedRequest(answer: Message): boolean {
    // Usually there are no open requests, and then no key has to be computed.
    if (this.#openRequests.size === 0) return false;
    const key = answeredKey(tracedMessage(answer));
    return key !== null && this.#openRequests.delete(key);
  }

  #acceptsWithoutId(message: Message, now: number): boolean {
    const isPeerTraced = now - this.#lastTraceIdAt <= TRACED_PEER_MS;
    return !isPeerTraced && this.#receivedWithoutId.take(message, now);
  }

  #expectAnswer(request: Message): void {
    // The other keys are those of refusals, which are always recorded.
    const [key] = requestKeys(tracedMessage(request));
    if (key === undefined) return;
    this.#openRequests.add(key);
    if (this.#openRequests.size <= MAX_OPEN_REQUESTS) return;
    for (const oldest of this.#openRequests) {
      this.#openRequests.delete(oldest);
      return;
    }
  }
}
