import type { StoreChange } from '@quorate/kv';
import { changeJson, MAX_PART_BYTES } from './event-text.js';
import type { FedStream, Feeder } from './feeder.js';
import type { Share } from './stream-memory.js';

/** Time to send without a break, so that many streams do not delay heartbeats. */
const SLICE_MS = 2;
/** Text that waits for a socket is in memory as a string, and encoded. */
const COPIES = 2;

export interface WatchHost {
  /** Milliseconds, monotonic. */
  now(): number;
  /** Runs the task later, and not while an entry is applied. */
  soon(task: () => void): void;
  appliedIndex(): number;
}

/** Takes the server-sent events of one stream, in pieces. It is not called before `open` has returned. */
export interface WatchSink {
  /**
   * Returns false if the sink still holds the text. Until `drained`, the text counts as memory of the stream, and no
   * more is written.
   */
  write(text: string): boolean;
  end(): void;
}

export interface Stream extends FedStream {
  readonly sink: WatchSink;
  isOpen: boolean;
  sentAt: number;
  /** The size of the text that its sink holds. */
  unreadBytes: number;
}

/** Lets the streams, and the replay of the history, take turns. */
export class Sender {
  /** The streams that have work and room for it, in the order of their turns. */
  readonly #ready = new Set<Stream | 'replay'>();
  readonly #maxPieceBytes: number;
  #isScheduled = false;
  #isHeldUp = false;

  constructor(
    private readonly host: WatchHost,
    private readonly feeder: Feeder,
    private readonly unread: Share,
    private readonly pieceLength: number,
  ) {
    this.#maxPieceBytes = COPIES * (3 * pieceLength + MAX_PART_BYTES);
  }

  /** Whether nothing is sent because sinks hold too much text. */
  get isHeldUp(): boolean {
    return this.#isHeldUp;
  }

  wake(stream: Stream): void {
    if (!stream.isOpen || stream.unreadBytes > 0) return;
    if (stream.reader.hasMore) this.#ready.add(stream);
    else this.feeder.catchUp(stream);
    this.#schedule();
  }

  /** Its sink holds no text any more. */
  drained(stream: Stream): void {
    if (stream.unreadBytes > 0) this.#isHeldUp = false;
    this.unread.giveBack(stream.unreadBytes);
    stream.unreadBytes = 0;
    this.wake(stream);
    this.#schedule();
  }

  /** The stream has been closed. */
  remove(stream: Stream): void {
    this.#ready.delete(stream);
    this.drained(stream);
  }

  #schedule(): void {
    if (this.feeder.replay.hasWork) this.#ready.add('replay');
    if (this.#isScheduled || this.#ready.size === 0 || this.#isHeldUp) return;
    this.#isScheduled = true;
    this.host.soon(() => {
      this.#runSlice();
      this.#isScheduled = false;
      this.#schedule();
    });
  }

  #runSlice(): void {
    const appliedIndex = this.host.appliedIndex();
    const endsAt = this.host.now() + SLICE_MS;
    const jsonOf = sharedJson();
    for (const next of this.#ready) {
      if (next === 'replay') {
        this.feeder.replay.step(appliedIndex);
        // The replay gets its next turn after the streams that it has woken.
        this.#ready.delete(next);
        this.#schedule();
      } else {
        this.#isHeldUp = !this.unread.take(this.#maxPieceBytes);
        if (this.#isHeldUp) return;
        this.#ready.delete(next);
        this.#write(next, this.#read(next, appliedIndex, jsonOf));
      }
      if (this.host.now() >= endsAt) return;
    }
  }

  #read(stream: Stream, index: number, jsonOf: (change: StoreChange) => string): string {
    const { reader } = stream;
    // A reset begins as late as possible, because it keeps changes from then on.
    if (reader.dueReset !== null) {
      this.feeder.reset(stream, { index, reason: reader.dueReset });
    }
    return stream.isOpen && reader.hasMore ? reader.read(this.pieceLength, index, jsonOf) : '';
  }

  /** Gives back what the piece does not need of its reservation. */
  #write(stream: Stream, text: string): void {
    if (text !== '') {
      stream.sentAt = this.host.now();
      const isHeld = !stream.sink.write(text) && stream.isOpen;
      if (isHeld) stream.unreadBytes = COPIES * Buffer.byteLength(text);
    }
    this.unread.giveBack(this.#maxPieceBytes - stream.unreadBytes);
    this.wake(stream);
  }
}

/** Encodes each change once for all its streams. */
function sharedJson(): (change: StoreChange) => string {
  const known = new Map<StoreChange, string>();
  return (change) => {
    return known.getOrInsertComputed(change, () => changeJson(change));
  };
}
