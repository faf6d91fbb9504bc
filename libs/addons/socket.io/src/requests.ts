import { QuorateError } from '@quorate/client';
import { type Deadline, Waiters, withDeadline } from '@quorate/client/internals';
import { randomId } from './messages.js';

/** The same time limit for a request as in socket.io's own adapters. */
const defaultTimeoutMs = 5000;
const maxStartMs = 5000;

interface Answers {
  readonly error: Error | null;
  readonly values: unknown[];
}

interface AskOptions {
  readonly timeoutMs?: number | undefined;
  /** The id of a request that was sent before this call. */
  readonly requestId?: string;
  /** Gets the acknowledgements of a broadcast as they arrive. */
  readonly onAck?: (value: unknown) => void;
}

interface OpenRequest extends Pick<AskOptions, 'onAck'> {
  readonly answers: Map<string, readonly unknown[]>;
  /** For each server, how many of the acknowledgements that it has announced are still to come. */
  readonly dueAcks: Map<string, number>;
  readonly waiters: Waiters;
  error: Error | null;
}

/** Collects an answer to a request from each other server. It stops waiting for a server that leaves meanwhile. */
export class Requests {
  readonly #open = new Map<string, OpenRequest>();
  readonly #serverListWaiters = new Waiters();
  #lastCount = 0;
  readonly #startEndsAt = performance.now() + maxStartMs;

  /** @param others returns the ids of the other servers; null while they are not known */
  constructor(private readonly others: () => readonly string[] | null) {}

  get knowsServers(): boolean {
    return this.others() !== null;
  }

  /**
   * Resolves when this server is listed, so that the others ask its sockets too. In an outage or a
   * full store, a server that has started `maxStartMs` ago serves its sockets without that.
   */
  async untilListed(): Promise<void> {
    const leftMs = this.#startEndsAt - performance.now();
    if (leftMs > 0) await this.#serverListWaiters.until(() => this.knowsServers, leftMs);
  }

  /** Never rejects, because socket.io would not catch it. */
  async serverCount(): Promise<number> {
    await this.#serverListWaiters.until(() => this.knowsServers, defaultTimeoutMs);
    return 1 + (this.others()?.length ?? this.#lastCount);
  }

  /**
   * Never rejects. For a broadcast, it also waits for the sockets of each server that has answered.
   * @param send called when the other servers are known, unless there are none
   */
  async ask(send: (requestId: string) => void, options: AskOptions = {}): Promise<Answers> {
    const { timeoutMs = defaultTimeoutMs, requestId = randomId() } = options;
    const waiters = new Waiters();
    const open: OpenRequest = {
      ...options,
      answers: new Map(),
      dueAcks: new Map(),
      waiters,
      error: null,
    };
    this.#open.set(requestId, open);
    try {
      await withDeadline(timeoutMs, (deadline) =>
        this.#untilAnswered(open, () => send(requestId), deadline),
      );
    } catch (error) {
      open.error = error as Error;
    }
    this.#open.delete(requestId);
    return { error: open.error, values: [...open.answers.values()].flat() };
  }

  async #untilAnswered(open: OpenRequest, send: () => void, deadline: Deadline): Promise<void> {
    // A server that starts after the request was sent never answers it. So the list of servers must be known before sending.
    if (!this.knowsServers) {
      await this.#serverListWaiters.until(() => this.knowsServers, deadline.leftMs);
    }
    const asked = this.others();
    if (asked === null) {
      const problem =
        'timeout reached: not all servers are listed, because the cluster is unavailable or full';
      throw new QuorateError('timeout', problem, { retryable: true });
    }

    const missing = () => {
      const present = this.others() ?? asked;
      const silent = asked.filter((id) => !open.answers.has(id) && present.includes(id));
      return [...open.dueAcks.values()].reduce((sum, due) => sum + due, silent.length);
    };
    if (asked.length > 0) send();
    const isOver = () => open.error !== null || missing() === 0;
    if (!(await open.waiters.until(isOver, deadline.leftMs))) {
      const problem = `timeout reached: missing ${missing()} responses`;
      throw new QuorateError('timeout', problem, { outcome: 'unknown', retryable: true });
    }
  }

  /** It also takes the answer of a server that is too new to be listed. */
  onAnswer(from: string, requestId: string, values: readonly unknown[]): void {
    const open = this.#open.get(requestId);
    open?.answers.set(from, values);
    open?.waiters.check();
  }

  /**
   * A server answers a broadcast with the number of its sockets, before it sends their
   * acknowledgements.
   */
  onCount(from: string, requestId: string, count: number): void {
    this.#open.get(requestId)?.dueAcks.set(from, count);
    this.onAnswer(from, requestId, []);
  }

  onAck(from: string, requestId: string, value: unknown): void {
    const open = this.#open.get(requestId);
    const due = open?.dueAcks.get(from) ?? 0;
    if (open === undefined || due === 0) return;
    open.dueAcks.set(from, due - 1);
    open.onAck?.(value);
    open.waiters.check();
  }

  onRejected(requestId: string, problem: string): void {
    const open = this.#open.get(requestId);
    if (open === undefined) return;
    const message = `Another server has handled the request, but could not respond. ${problem}`;
    open.error = new QuorateError('invalid-argument', message, { outcome: 'unknown' });
    open.waiters.check();
  }

  onServersChanged(): void {
    this.#lastCount = this.others()?.length ?? this.#lastCount;
    this.#serverListWaiters.check();
    for (const { waiters } of this.#open.values()) waiters.check();
  }
}
