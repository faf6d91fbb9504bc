import type { NameSample, TraceRecord } from '@quorate/contract';
import type { KvStateMachine } from '@quorate/kv';
import type { LostMessage, Message, RaftNode, Received, Tap } from '@quorate/raft';
import { Ring } from '@quorate/raft/internals';
import { LogTrace } from './log-trace.js';
import { MessageTrace } from './message-trace.js';
import { StoreTrace } from './store-trace.js';
import { TraceReader } from './trace-reader.js';

const maxRecords = 8192;

/** The named states of a node. */
export interface ActionSource {
  watchActions(watcher: ((action: string) => void) | null): void;
}

/** What the trace can say about applied entries. It depends on the node's state machine. */
export interface TraceSources {
  readonly store?: Pick<KvStateMachine, 'watch'>;
  readonly states?: ActionSource | undefined;
  /** Whether to leave out the changes of a key or lock. */
  readonly isHidden?: (name: string) => boolean;
  /** See `CustomLog.labels`. */
  readonly labels?: (first: number, last: number) => NameSample | undefined;
}

/** Records the messages, the log and the store of this node for dashboards. Does no work while there are no readers. */
export class TraceService implements Tap {
  readonly #ring = new Ring<TraceRecord>(maxRecords);
  readonly #log: LogTrace;
  readonly #messages: MessageTrace;
  readonly #store: StoreTrace;
  readonly #readers = new Set<TraceReader>();
  /** The end of the log when the node started. Entries up to here are replayed, so their effects are no news. */
  readonly #replayedUpTo: number;
  /** The last entry whose label was recorded, or is no news to the readers. */
  #labelledUpTo = 0;
  #endTap: (() => void) | null = null;
  #endWatch: (() => void) | undefined;

  /** @param run id of this run of the node */
  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'marks' | 'log' | 'traffic' | 'tap'>,
    private readonly run: string,
    private readonly sources: TraceSources = {},
  ) {
    const { isHidden = () => false } = sources;
    this.#replayedUpTo = node.marks.last;
    this.#store = new StoreTrace((name) => this.#isReplaying || isHidden(name));
    this.#log = new LogTrace(node, (record) => this.#ring.push(this.#withEffects(record)));
    // Changes of the log that happened before a message come before it in the trace.
    this.#messages = new MessageTrace(node, (record) => {
      this.#log.recordChanges(record.at);
      this.#ring.push(record);
    });
  }

  get restsUntil(): number {
    return this.#messages.restsUntil;
  }

  /** Starts a reader. It receives the current state of the log, and then all records from now on. */
  open(): TraceReader {
    if (this.#endTap === null) this.#messages.begin();
    else this.#log.recordChanges(performance.now());
    this.#labelledUpTo = Math.max(this.node.marks.applied, this.#replayedUpTo);
    this.#endTap ??= this.node.tap(this);
    this.#endWatch ??= this.sources.store?.watch(this.#store);
    this.sources.states?.watchActions((action) => {
      if (!this.#isReplaying) this.#store.actionRan(action);
    });
    const reader = new TraceReader({
      run: this.run,
      start: this.#log.current(),
      seq: this.#ring.lastSeq,
      after: (seq, limit) => {
        this.#log.recordChanges(performance.now());
        this.#messages.recordCounts();
        return this.#ring.after(seq, limit);
      },
      closed: () => this.#closed(reader),
    });
    this.#readers.add(reader);
    return reader;
  }

  /**
   * Runs a write, and records its log position and the messages that replicate it.
   * @param trace the name of the write in the trace
   */
  async traceWrite<T>(
    trace: string,
    write: (placed: (index: number, term: number) => void) => Promise<T>,
  ): Promise<T> {
    const end = this.#messages.traceWrite();
    try {
      return await write((index, term) => {
        if (this.#endTap === null) return;
        this.#ring.push({ kind: 'placed', at: performance.now(), trace, index, term });
      });
    } finally {
      end();
    }
  }

  sent(to: string, message: Message): number | undefined {
    return this.#messages.sent(to, message);
  }

  received(received: Received): void {
    this.#messages.received(received);
  }

  lost(lost: LostMessage): void {
    this.#messages.lost(lost);
  }

  changed(): void {
    this.#log.changed();
  }

  /** While an entry is being applied, the applied index is still that of the entry before it. */
  get #isReplaying(): boolean {
    return this.node.marks.applied < this.#replayedUpTo;
  }

  #withEffects(record: TraceRecord): TraceRecord {
    if (record.kind !== 'mark') return record;
    const effects = this.#store.take();
    const actions = this.#store.takeActions();
    const labels = this.sources.labels?.(this.#labelledUpTo + 1, record.applied);
    this.#labelledUpTo = Math.max(this.#labelledUpTo, record.applied);
    return {
      ...record,
      ...(effects.length > 0 && { effects }),
      ...(actions && { actions }),
      ...(labels && { labels }),
    };
  }

  #closed(reader: TraceReader): void {
    this.#readers.delete(reader);
    if (this.#readers.size > 0) return;
    this.#endTap?.();
    this.#endTap = null;
    this.#endWatch?.();
    this.#endWatch = undefined;
    this.sources.states?.watchActions(null);
    this.#store.take();
    this.#store.takeActions();
    this.#ring.clear();
  }
}
