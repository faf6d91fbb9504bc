import { maxSessionTtlMs, SessionOpened } from '@quorate/contract';
import type { Endpoint, Schema } from '../http/endpoint.js';
import type { Query } from '../http/urls.js';
import type { Nodes } from '../routing/nodes.js';

/** A session that is not kept is closed after this idle time. So none needs keep-alives, and the cluster drops its results. */
const idleMs = 5000;
/** A session is used only while it has this much time left, so that it does not expire during the attempts of a call. */
const leastLeftMs = 20_000;
/** For the requests that no call waits for. A session that is not closed in this time expires instead. */
const backgroundTimeoutMs = 1000;
const noAnswer: Schema<null> = { safeParse: () => ({ success: true, data: null }) };

/** The cluster applies each sequence number of a session once. One batch at a time may use it. */
export interface Session {
  readonly id: number;
  readonly ttlMs: number;
  nextSequence: number;
  /** When it was opened, or a batch last took it. By the wall clock, which also counts while the machine is suspended. */
  takenAt: number;
}

/**
 * The open sessions that no batch is using. When the last one has been idle, a successor with a
 * long time to live is opened and kept, so that a write after a pause takes only one commit. A
 * process that ends soon after its writes never has such a session.
 */
export class SessionPool {
  readonly #idle: { readonly session: Session; readonly timer: ReturnType<typeof setTimeout> }[] =
    [];
  #replacement: Promise<void> | undefined;

  constructor(private readonly nodes: Nodes) {}

  /**
   * Takes the session that was used last, so that those that are no longer needed stay idle. A stale one is left to its
   * timer, which does not run while a process is blocked or suspended.
   * If it had expired and the first attempt got no answer, the write could not be sent again.
   */
  async take(node: Endpoint, signal: AbortSignal): Promise<Session> {
    const takenAt = Date.now();
    const idle = this.#idle.at(-1);
    if (idle !== undefined && Math.abs(takenAt - idle.session.takenAt) < usableMs(idle.session)) {
      this.#idle.pop();
      clearTimeout(idle.timer);
      idle.session.takenAt = takenAt;
      return idle.session;
    }
    return open(node, {}, signal);
  }

  /** @param hasLargeResults the cluster keeps the results of a session's latest batch until the session is closed */
  release(session: Session, hasLargeResults: boolean): void {
    const isOnlyLong = isLong(session) && !this.#idle.some((idle) => isLong(idle.session));
    const end = () => {
      const isUsed = session.nextSequence > 1;
      if (isUsed && this.#idle.length === 1) this.#replacement = this.#replace(session);
      else void this.#end(session);
    };
    const timer = setTimeout(end, isOnlyLong && !hasLargeResults ? usableMs(session) : idleMs);
    // The timer must not keep Node.js alive. In a browser it is a number.
    if (typeof timer === 'object') timer.unref();
    this.#idle.push({ session, timer });
  }

  async close(): Promise<void> {
    await this.#replacement;
    await Promise.all([...this.#idle].map(({ session }) => this.#end(session)));
  }

  /** Never rejects. The session serves writes until its successor is open or has failed. */
  async #replace(session: Session): Promise<void> {
    const signal = AbortSignal.timeout(backgroundTimeoutMs);
    const leader = this.nodes.best('leader');
    const successor = await open(leader, { ttlMs: maxSessionTtlMs }, signal).catch(() => null);
    // The session leaves the pool first, because the pool keeps only one long session.
    const ended = this.#end(session);
    if (successor !== null) this.release(successor, false);
    await ended;
  }

  /** Synchronously removes a session from the pool, and closes it unless in use. Never rejects. */
  async #end(session: Session): Promise<void> {
    const position = this.#idle.findIndex((one) => one.session === session);
    if (position === -1) return;
    clearTimeout(this.#idle.splice(position, 1)[0]?.timer);
    const request = { method: 'DELETE', path: `/sessions/${session.id}` } as const;
    const signal = AbortSignal.timeout(backgroundTimeoutMs);
    await this.nodes
      .best('leader')
      .json(request, noAnswer, signal)
      .catch(() => undefined);
  }
}

async function open(node: Endpoint, query: Query, signal: AbortSignal): Promise<Session> {
  const takenAt = Date.now();
  const request = { method: 'POST', path: '/sessions', query } as const;
  const { id, ttlMs } = await node.json(request, SessionOpened, signal);
  return { id, ttlMs, nextSequence: 1, takenAt };
}

function isLong({ ttlMs }: Session): boolean {
  return ttlMs === maxSessionTtlMs;
}

function usableMs({ ttlMs }: Session): number {
  return ttlMs - leastLeftMs;
}
