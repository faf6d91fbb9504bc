import type { WatchQuery } from '@quorate/contract';
import type { KvStateMachine } from '@quorate/kv';
import type { RaftNode } from '@quorate/raft';
import { type NodeBudget, WatchHub, watchRequest, watchTickMs } from '@quorate/services';
import type { Config } from '../config/config.js';
import { watchLimits } from '../config/memory.js';
import { clearInterval, setInterval, soon } from './real-timers.js';

/** The watch streams of a node. Ends them when the node may no longer serve them. */
export class Watches {
  readonly hub: WatchHub;
  /** An election must fit into it. */
  readonly #maxStaleMs: number;
  readonly #ticks = setInterval(() => this.#tick(), watchTickMs).unref();

  constructor(
    private readonly node: Pick<RaftNode<unknown>, 'marks' | 'read' | 'status'>,
    store: KvStateMachine,
    private readonly budget: NodeBudget,
    { timing, memory }: Pick<Config, 'timing' | 'memory'>,
  ) {
    const host = { now: () => performance.now(), soon, appliedIndex: () => node.marks.applied };
    this.hub = new WatchHub(store, host, budget.streams, watchLimits(memory), node.marks.applied);
    this.#maxStaleMs = 2 * timing.electionMs[1];
  }

  /** Checks a request, and waits until this node is not behind any cursor. Pass the result to `hub.open`. */
  async prepare(query: WatchQuery, lastEventId?: string): Promise<Parameters<WatchHub['open']>[0]> {
    const request = watchRequest(query, lastEventId);
    const clusterId = await this.node.read(() => this.node.status.clusterId ?? '');
    return { ...request, clusterId };
  }

  stop(): void {
    clearInterval(this.#ticks);
    this.hub.stop();
  }

  /** A node that is cut off sees no changes. Its silence must not look like that of unchanged keys. */
  #tick(): void {
    if (this.hub.metrics.streams === 0) return;
    const bounds = { maxStaleMs: this.#maxStaleMs, timeoutMs: watchTickMs };
    this.node
      .read(() => this.hub.tick(this.budget.lastingExcessBytes), {
        consistency: 'bounded',
        ...bounds,
      })
      .catch(() => this.hub.endAll('stale'));
  }
}
