import { type Cursor, type ResetReason, type Selection, watchProgressMs } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import type { Change } from '../store/changes.js';
import type { KvStateMachine } from '../store/kv-state-machine.js';
import { type Ending, endingError } from './endings.js';
import { changeJson, endText, resetText } from './event-text.js';
import { History } from './history.js';
import { selectedState } from './selected-state.js';
import { WatchReader } from './watch-reader.js';

export const watchTickMs = 1000;

const DEFAULT_LIMITS = {
  streams: 20_000,
  historyBytes: 32 * 1024 * 1024,
  /** Of the text that all full sinks hold. Nothing is sent beyond it. */
  unreadLength: 128 * 1024 * 1024,
};
/** Time to send without a break, so that many streams do not delay heartbeats. */
const SLICE_MS = 2;
/** A reset keeps an old state in memory until it is read. */
const MAX_RESET_MS = 300_000;
/** How long a sink may stay full while the unread text holds up the other streams. */
const MAX_HOLD_UP_MS = 1000;

export interface WatchHost {
  /** Milliseconds, monotonic. */
  now(): number;
  /** Runs the task later, and not while an entry is applied. */
  soon(task: () => void): void;
  appliedIndex(): number;
}

export interface WatchRequest {
  readonly selection: Selection;
  /** Of this node. */
  readonly clusterId: string;
  readonly after: Cursor | null;
}

/** Takes the server-sent events of one stream. It is not called before `open` has returned. */
export interface WatchSink {
  /** Returns false if the sink is full. It then gets no further changes until `drained` is called. */
  write(text: string): boolean;
  end(): void;
}

export interface Watch {
  drained(): void;
  /** Ends the stream, and tells its reader why. */
  end(ending: Ending): void;
  /** The reader has gone. */
  close(): void;
}

interface Stream {
  readonly reader: WatchReader;
  readonly sink: WatchSink;
  readonly unwatch: () => void;
  readonly openedAt: number;
  sentAt: number;
  /** Length of the text that has filled the sink; 0 while the sink has room. */
  unread: number;
}

/** Sends the changes of a store to its streams, in turns. */
export class WatchHub {
  readonly #limits: typeof DEFAULT_LIMITS;
  readonly #history: History;
  readonly #streams = new Set<Stream>();
  /** Streams that have something to send and room for it, in the order of their turns. */
  readonly #ready = new Set<Stream>();
  #unread = 0;
  #isScheduled = false;
  #isStopped = false;
  readonly #starts = { resumed: 0, start: 0, 'history-missing': 0, 'other-cluster': 0 };
  readonly #endings = {
    'too-slow': 0,
    'history-missing': 0,
    stale: 0,
    stopped: 0,
    unauthorized: 0,
  };

  /** @param appliedIndex of the store now. No stream can resume before it. */
  constructor(
    private readonly machine: KvStateMachine,
    private readonly host: WatchHost,
    limits: Partial<typeof DEFAULT_LIMITS> = {},
    appliedIndex = 0,
  ) {
    this.#limits = { ...DEFAULT_LIMITS, ...limits };
    this.#history = new History(this.#limits.historyBytes, appliedIndex);
    machine.watch(this.#history);
  }

  get metrics() {
    return {
      streams: this.#streams.size,
      historyBytes: this.#history.bytes,
      oldestIndex: this.#history.floor(this.host.appliedIndex()),
      starts: { ...this.#starts },
      endings: { ...this.#endings },
    };
  }

  /**
   * Call this during or after a linearizable read. Then this node is not behind any cursor of its cluster.
   * @throws HttpError 429, 503
   */
  open(request: WatchRequest, sink: WatchSink): Watch {
    if (this.#isStopped) throw new HttpError(503, endingError('stopped'));
    if (this.#streams.size >= this.#limits.streams) throw tooMany(this.#limits.streams);
    const reader = this.#readerFor(request);
    const watcher = {
      applied: (index: number) => {
        reader.changedAt(index);
        this.#wake(stream);
      },
      replaced: () => this.#end(stream, 'history-missing'),
    };
    const unwatch = this.machine.watch(watcher, request.selection);
    const now = this.host.now();
    const stream: Stream = { reader, sink, unwatch, openedAt: now, sentAt: now, unread: 0 };
    this.#streams.add(stream);
    this.#wake(stream);
    return {
      drained: () => this.#drained(stream),
      end: (ending) => this.#end(stream, ending),
      close: () => this.#close(stream),
    };
  }

  /** Sends progress, and ends slow streams. Call it every `watchTickMs` while this node is up to date. */
  tick(): void {
    const now = this.host.now();
    const appliedIndex = this.host.appliedIndex();
    for (const stream of this.#streams) {
      if (stream.reader.isLost(appliedIndex) || this.#isOverdue(stream, now)) {
        this.#end(stream, 'too-slow');
      } else if (now - stream.sentAt >= watchProgressMs - watchTickMs / 2) {
        stream.reader.wantProgress();
        this.#wake(stream);
      }
    }
  }

  endAll(ending: Ending): void {
    for (const stream of this.#streams) this.#end(stream, ending);
  }

  /** Ends all streams and refuses new ones, whose reads may still be under way. */
  stop(): void {
    this.#isStopped = true;
    this.endAll('stopped');
  }

  get #isHeldUp(): boolean {
    return this.#unread > this.#limits.unreadLength;
  }

  #readerFor(request: WatchRequest): WatchReader {
    const { selection, clusterId } = request;
    const index = this.host.appliedIndex();
    const start = this.#startOf(request, index);
    const isResumed = typeof start === 'number';
    this.#starts[isResumed ? 'resumed' : start]++;
    return new WatchReader(this.#history, selection, clusterId, {
      after: isResumed ? start : index,
      appliedIndex: index,
      reset: isResumed
        ? null
        : resetText({ clusterId, index }, start, selectedState(this.machine, selection)),
    });
  }

  /** The index after which the stream continues, or why it cannot. */
  #startOf({ clusterId, after }: WatchRequest, appliedIndex: number): number | ResetReason {
    const floor = this.#history.floor(appliedIndex);
    if (after === null) return 'start';
    const isOwn = (after.clusterId ?? clusterId) === clusterId && after.index <= appliedIndex;
    if (!isOwn) return 'other-cluster';
    return after.index < floor ? 'history-missing' : after.index;
  }

  #isOverdue({ reader, openedAt, sentAt, unread }: Stream, now: number): boolean {
    if (reader.isInReset && now - openedAt > MAX_RESET_MS) return true;
    return this.#isHeldUp && unread > 0 && now - sentAt > MAX_HOLD_UP_MS;
  }

  #wake(stream: Stream): void {
    if (stream.unread === 0 && stream.reader.hasMore) this.#ready.add(stream);
    this.#schedule();
  }

  #schedule(): void {
    if (this.#isScheduled || this.#ready.size === 0 || this.#isHeldUp) return;
    this.#isScheduled = true;
    this.host.soon(() => {
      this.#sendSlice();
      this.#isScheduled = false;
      this.#schedule();
    });
  }

  #sendSlice(): void {
    const appliedIndex = this.host.appliedIndex();
    const endsAt = this.host.now() + SLICE_MS;
    const jsonOf = sharedJson();
    for (const stream of this.#ready) {
      this.#ready.delete(stream);
      if (stream.reader.isLost(appliedIndex)) this.#end(stream, 'too-slow');
      else this.#send(stream, stream.reader.read(appliedIndex, jsonOf));
      if (this.#isHeldUp || this.host.now() >= endsAt) return;
    }
  }

  #send(stream: Stream, text: string): void {
    if (text !== '') {
      stream.sentAt = this.host.now();
      if (!stream.sink.write(text)) this.#setUnread(stream, text.length);
    }
    if (this.#streams.has(stream)) this.#wake(stream);
  }

  #drained(stream: Stream): void {
    this.#setUnread(stream, 0);
    if (this.#streams.has(stream)) this.#wake(stream);
  }

  #end(stream: Stream, ending: Ending): void {
    if (!this.#streams.has(stream)) return;
    this.#close(stream);
    this.#endings[ending]++;
    // Another event would complete the part of the reset that was sent.
    if (!stream.reader.isInReset) stream.sink.write(endText(endingError(ending)));
    stream.sink.end();
  }

  #close(stream: Stream): void {
    stream.unwatch();
    this.#streams.delete(stream);
    this.#ready.delete(stream);
    this.#setUnread(stream, 0);
    this.#schedule();
  }

  #setUnread(stream: Stream, length: number): void {
    this.#unread += length - stream.unread;
    stream.unread = length;
  }
}

/** Encodes each change once for all its streams. */
function sharedJson(): (change: Change) => string {
  const known = new Map<Change, string>();
  return (change) => {
    const json = known.get(change) ?? changeJson(change);
    known.set(change, json);
    return json;
  };
}

function tooMany(limit: number): HttpError {
  const message = `This node has reached its limit of ${limit} watch streams. Use another node, or put several prefixes into one stream.`;
  return new HttpError(429, errorBody('overloaded', message, { retryable: true }));
}
