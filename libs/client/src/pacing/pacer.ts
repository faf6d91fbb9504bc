import type { HttpRequest } from '../http/endpoint.js';
import type { Attempt, MakesAttempts } from '../routing/attempt.js';
import type { Call } from '../routing/call.js';
import type { Target } from '../routing/nodes.js';

/** The calls in flight, which the busy lanes share evenly. One lane gets at most half. */
const places = 128;
/** A lane has this many times its places while its calls need no connection of their own. */
const channelFactor = 8;
/** A call that a node may keep waiting, such as for a lock, gives up its place after this time. */
const startingMs = 250;

/** Where calls go, and which other calls they may have to wait for. */
export interface Way {
  readonly target: Target;
  /** A call queues only behind those with the same lane and target. null if it must not queue. */
  readonly lane: string | null;
  /** Whether an open channel carries the calls, whatever their result. */
  readonly isCarried?: boolean;
}

interface Lane {
  readonly name: string;
  readonly queue: Set<{ readonly calls: readonly Call[]; readonly start: () => void }>;
  inFlight: number;
  factor: number;
}

/** The lane for a route. Only the first segment of the path counts, because the rest may be an id or a key. */
export function laneOf({ method = 'GET', path }: HttpRequest): string {
  return `${method} ${path.split(/[/?]/, 2)[1]}`;
}

/**
 * Limits the calls that a client has in flight. Each may need a connection, so a burst would exhaust the file descriptors
 * of the process. Each kind of call has its own lane, so that no renewal or release queues behind scans or waiters.
 */
export class Pacer {
  readonly #lanes = new Map<string, Lane>();

  /** Like `router.deliver`, once it is the calls' turn. Their timeouts and signals also apply in the queue. */
  deliver<C extends Call>(
    router: MakesAttempts,
    calls: readonly C[],
    way: Way,
    attempt: Attempt<C>,
  ): Promise<void> {
    if (way.lane === null) return router.deliver(calls, way.target, attempt);
    const lane = this.#lane(`${way.target} ${way.lane}`);
    const deliver = () =>
      router.deliver(calls, way.target, (node, signal, open) => {
        const isShared = !node.isRemote || (way.isCarried === true && node.hasChannel);
        lane.factor = isShared ? channelFactor : 1;
        return attempt(node, signal, open);
      });
    for (const call of calls) call.queuedFor = router;
    return new Promise((resolve) => {
      const start = () =>
        resolve(calls.some(isOpen) ? this.#occupy(lane, calls, deliver) : undefined);
      lane.queue.add({ calls, start });
      this.#advance(lane);
    });
  }

  #lane(name: string): Lane {
    const lane = this.#lanes.get(name) ?? { name, queue: new Set(), inFlight: 0, factor: 1 };
    this.#lanes.set(name, lane);
    return lane;
  }

  async #occupy(lane: Lane, [first]: readonly Call[], deliver: () => Promise<void>): Promise<void> {
    let isCounted = true;
    const leave = () => {
      if (!isCounted) return;
      isCounted = false;
      lane.inFlight--;
      this.#advance(lane);
    };
    lane.inFlight++;
    const timer = first?.waitMs ? setTimeout(leave, startingMs) : undefined;
    await deliver();
    clearTimeout(timer);
    leave();
  }

  /** Starts the calls that have a place, and drops those that have ended in the queue. */
  #advance(lane: Lane): void {
    const limit = (places / Math.max(this.#lanes.size, 2)) * lane.factor;
    for (const next of lane.queue) {
      if (lane.inFlight >= limit && next.calls.some(isOpen)) return;
      lane.queue.delete(next);
      next.start();
    }
    if (lane.inFlight === 0) this.#lanes.delete(lane.name);
  }
}

function isOpen(call: Call): boolean {
  return call.isOpen;
}
