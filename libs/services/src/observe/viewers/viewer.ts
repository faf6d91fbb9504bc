import type { EventBatch, MetricsSample, NodeToClient, Resume } from '@quorate/contract';
import type { TraceReader } from '../trace/trace-reader.js';
import type { KeySubscription } from './key-subscription.js';

/** Sends messages to a client. A socket of socket.io does. */
export interface ClientSocket {
  emit<Name extends keyof NodeToClient>(
    name: Name,
    ...message: Parameters<NodeToClient[Name]>
  ): unknown;
}

/** The events of a node. */
export interface EventSource {
  readonly run: string;
  readonly lastSeq: number;
  after(seq: number, limit: number): EventBatch;
}

/** The part of an update that all viewers receive. */
export interface Update {
  /** Milliseconds, monotonic. */
  readonly now: number;
  readonly appliedIndex: number;
  /** null when no sample is due. */
  readonly metrics: MetricsSample | null;
}

/** Maximum number of events, or of trace records, in one message. */
const BATCH_SIZE = 500;

/** A connected dashboard: its subscriptions, and the last event that it has received. Has no queue of its own. */
export class Viewer {
  #seq: number;
  #trace: TraceReader | null = null;
  #keys: KeySubscription | null = null;

  constructor(
    private readonly socket: ClientSocket,
    private readonly source: EventSource,
    { run, seq }: Resume,
  ) {
    this.#seq = run === source.run ? Math.max(0, seq) : 0;
  }

  /** Starts sending the trace; null to stop. */
  follow(trace: TraceReader | null): void {
    this.#trace?.close();
    this.#trace = trace;
  }

  /** Starts sending changes of keys, in place of an earlier subscription; null to stop. */
  subscribe(keys: KeySubscription | null): void {
    this.#keys?.end();
    this.#keys = keys;
  }

  /** Ends all subscriptions. */
  leave(): void {
    this.follow(null);
    this.subscribe(null);
  }

  send({ now, appliedIndex, metrics }: Update): void {
    this.#sendEvents();
    const batch = this.#trace?.next(BATCH_SIZE) ?? null;
    if (batch !== null) this.socket.emit('trace', batch);
    const changed = this.#keys?.next(now, appliedIndex) ?? null;
    if (changed !== null) this.socket.emit('keys', changed);
    if (metrics !== null) this.socket.emit('metrics', metrics);
  }

  #sendEvents(): void {
    if (this.#seq === this.source.lastSeq) return;
    const batch = this.source.after(this.#seq, BATCH_SIZE);
    this.#seq = batch.events.at(-1)?.seq ?? this.source.lastSeq;
    this.socket.emit('events', batch);
  }
}
