import { SessionOpened } from '@quorate/contract';
import type { Endpoint, Schema } from '../http/endpoint.js';
import type { Nodes } from '../routing/nodes.js';

/** A session that is not used for this time is closed. So none needs keep-alives, and an idle client holds none. */
const idleMs = 5000;
/** Timers do not run while a process is blocked or suspended. After this time, a session may expire in the next call. */
const staleMs = 2 * idleMs;
/** A session that cannot be closed in this time expires instead. */
const closeTimeoutMs = 1000;
const noAnswer: Schema<null> = { safeParse: () => ({ success: true, data: null }) };

/** The cluster applies each sequence number of a session once. One batch at a time may use it. */
export interface Session {
  readonly id: number;
  nextSequence: number;
  /** When a batch last took it. By the wall clock, which also counts while the machine is suspended. */
  takenAt: number;
}

/** The open sessions that no batch is using. */
export class SessionPool {
  readonly #idle: { readonly session: Session; readonly timer: ReturnType<typeof setTimeout> }[] =
    [];

  constructor(private readonly nodes: Nodes) {}

  /**
   * Takes the session that was used last, so that those that are no longer needed stay idle. A stale one is left to its
   * timer: if it had expired and the first attempt got no answer, the write could not be sent again.
   */
  async take(node: Endpoint, signal: AbortSignal): Promise<Session> {
    const takenAt = Date.now();
    const idle = this.#idle.at(-1);
    if (idle !== undefined && Math.abs(takenAt - idle.session.takenAt) < staleMs) {
      this.#idle.pop();
      clearTimeout(idle.timer);
      idle.session.takenAt = takenAt;
      return idle.session;
    }
    const { id } = await node.json({ method: 'POST', path: '/sessions' }, SessionOpened, signal);
    return { id, nextSequence: 1, takenAt };
  }

  release(session: Session): void {
    const timer = setTimeout(() => void this.close(1), idleMs);
    // The timer must not keep Node.js alive. In a browser it is a number.
    if (typeof timer === 'object') timer.unref();
    this.#idle.push({ session, timer });
  }

  /** Closes the sessions that have been idle longest, by default all. */
  async close(count = Infinity): Promise<void> {
    const closing = this.#idle.splice(0, count).map(({ session, timer }) => {
      clearTimeout(timer);
      const request = { method: 'DELETE', path: `/sessions/${session.id}` } as const;
      return this.nodes.best('leader').json(request, noAnswer, AbortSignal.timeout(closeTimeoutMs));
    });
    await Promise.allSettled(closing);
  }
}
