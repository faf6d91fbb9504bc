import { type NodeBudget, type Reservation, TINY_REQUEST_BYTES } from '@quorate/services';
import type { Socket } from 'engine.io';

/** Reserved per socket: the size of one update, which is usually all that is queued for a slow client. */
const SOCKET_BYTES = 256 * 1024;

const memories = new WeakMap<Socket, SendMemory>();

/**
 * Counts the bytes of a connection's messages until they have left the process, which may be after the connection has
 * closed. Closes a connection whose messages do not fit in the budget.
 */
export class SendMemory {
  /** Messages that wait for the transport. */
  #queuedBytes = 0;
  /** Messages that the transport is writing. */
  #writingBytes = 0;
  #base: Reservation | null = null;
  readonly #excess: Reservation | null;

  private constructor(
    private readonly conn: Socket,
    budget: NodeBudget,
    whenWritten: (written: () => void) => void,
  ) {
    this.#excess = budget.backlogs.reserve(0);
    conn.on('packetCreate', ({ data }: { data?: string }) => {
      this.#queuedBytes += data?.length ?? 0;
      if (!this.#resize()) closeSoon(conn);
    });
    conn.on('flush', () => {
      const bytes = this.#queuedBytes;
      this.#queuedBytes = 0;
      this.#writingBytes += bytes;
      whenWritten(() => {
        this.#writingBytes -= bytes;
        this.#resize();
      });
    });
    conn.once('close', () => {
      this.#queuedBytes = 0;
      this.#resize();
    });
  }

  /** @param whenWritten calls back when the messages that are being flushed have left the process, or were dropped */
  static track(conn: Socket, budget: NodeBudget, whenWritten: (written: () => void) => void): void {
    memories.set(conn, new SendMemory(conn, budget, whenWritten));
  }

  /** Reserves space for the regular updates of a connection, so that other clients cannot take it. False if the budget is full. */
  static admit(conn: Socket, budget: NodeBudget): boolean {
    const memory = memories.get(conn);
    if (memory === undefined || conn.readyState === 'closed') return false;
    memory.#base ??= budget.streams.reserve(SOCKET_BYTES);
    return memory.#base !== null;
  }

  #resize(): boolean {
    const bytes = this.#queuedBytes + this.#writingBytes;
    if (bytes === 0 && this.conn.readyState === 'closed') this.#base?.release();
    const coveredBytes = this.#base?.bytes ?? TINY_REQUEST_BYTES;
    return this.#excess?.resize(Math.max(0, bytes - coveredBytes)) === true;
  }
}

/** Deferred, because socket.io would still register a socket that closes while it connects. */
export function closeSoon(conn: Socket): void {
  process.nextTick(() => conn.close(true));
}
