import { Budget } from './budget.js';

/**
 * The one budget of a node. As it fills, large requests are refused first, then streams, then small requests. The last
 * part is left to connections and lease renewals.
 */
export class NodeBudget extends Budget {
  /** What a request needs beyond the size of a small one. It has a lower limit, because it also leaves much garbage. */
  readonly largeRequests = this.#part(13 / 16, 1 / 2);
  /** Whatever may last for ever: watches, waits for locks, downloads and dashboards. */
  readonly streams = this.#part(14 / 16);
  readonly smallRequests = this.#part(15 / 16);
  readonly connections = this.#part(1, 2 / 3);

  /** Streams and connections do not end by themselves. What they use beyond this share could keep large requests out. */
  get lastingExcessBytes(): number {
    return this.streams.usedBytes + this.connections.usedBytes - (this.limitBytes * 11) / 16;
  }

  /** Both are shares of this budget: how full the whole may be, and what the part may use itself. */
  #part(upTo: number, own = 1): Budget {
    return new Budget(own * this.limitBytes, { budget: this, upToBytes: upTo * this.limitBytes });
  }
}
