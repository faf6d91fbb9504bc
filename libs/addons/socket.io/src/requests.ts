import { QuorateError } from '@quorate/client';
import { type Deadline, Waiters, withDeadline } from '@quorate/client/internals';
import { randomId } from './messages.js';

/** The same time limit for a request as in socket.io's own adapters. */
const defaultTimeoutMs = 5000;

interface Answers {
  readonly error: Error | null;
  readonly values: unknown[];
}

interface OpenRequest {
  readonly answers: Map<string, readonly unknown[]>;
  readonly waiters: Waiters;
}

/** Collects an answer to a request from each other server. It stops waiting for a server that leaves meanwhile. */
export class Requests {
  readonly #open = new Map<string, OpenRequest>();
  readonly #serverListWaiters = new Waiters();

  /** @param others returns the ids of the other servers; null while they are not known */
  constructor(private readonly others: () => readonly string[] | null) {}

  /** Never rejects, because socket.io would not catch it. */
  async serverCount(): Promise<number> {
    await this.#serverListWaiters.until(() => this.others() !== null, defaultTimeoutMs);
    return 1 + (this.others()?.length ?? 0);
  }

  ask(send: (requestId: string) => void, timeoutMs = defaultTimeoutMs): Promise<Answers> {
    return withDeadline(timeoutMs, (deadline) => this.#ask(send, deadline));
  }

  async #ask(send: (requestId: string) => void, deadline: Deadline): Promise<Answers> {
    // A server that starts after the request was sent never answers it. So the list of servers must be known before sending.
    if (this.others() === null) {
      await this.#serverListWaiters.until(() => this.others() !== null, deadline.leftMs);
    }
    const asked = this.others();
    if (asked === null) {
      const problem = 'timeout reached: the cluster has not named the other servers yet';
      return { error: new QuorateError('timeout', problem, { retryable: true }), values: [] };
    }

    const requestId = randomId();
    const open: OpenRequest = { answers: new Map(), waiters: new Waiters() };
    const missing = () => {
      const present = this.others();
      return asked.filter((id) => !open.answers.has(id) && present?.includes(id)).length;
    };
    this.#open.set(requestId, open);
    if (asked.length > 0) send(requestId);
    const isComplete = await open.waiters.until(() => missing() === 0, deadline.leftMs);
    this.#open.delete(requestId);
    const values = [...open.answers.values()].flat();
    if (isComplete) return { error: null, values };
    const problem = `timeout reached: missing ${missing()} responses`;
    return {
      error: new QuorateError('timeout', problem, { outcome: 'unknown', retryable: true }),
      values,
    };
  }

  onAnswer(from: string, requestId: string, values: readonly unknown[]): void {
    const open = this.#open.get(requestId);
    open?.answers.set(from, values);
    open?.waiters.check();
  }

  onServersChanged(): void {
    this.#serverListWaiters.check();
    for (const { waiters } of this.#open.values()) waiters.check();
  }
}
