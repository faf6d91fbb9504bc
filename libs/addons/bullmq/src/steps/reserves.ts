import type { Client } from '@quorate/client';
import { isPrefixOfQueues, reserveSuffix, root } from '../layout.js';
import { Reserve } from './reserve.js';

const sharedKey = `${root}reserve`;

/**
 * A reserve helps only if its key lies inside what is full. The shared reserve serves the store, and limits on all keys of BullMQ.
 * A limit on the folders of some queues gets a reserve of its own.
 */
export class Reserves {
  readonly shared: Reserve;
  readonly #ofLimits = new Map<string, Reserve>();

  constructor(private readonly db: Client) {
    this.shared = new Reserve(db, '', sharedKey);
  }

  /** @param prefix a limited prefix that contains whole queues, without the prefix of the client */
  ofLimit(prefix: string): Reserve {
    const known = this.#ofLimits.get(prefix);
    const reserve = known ?? new Reserve(this.db, prefix, prefix + reserveSuffix);
    this.#ofLimits.set(prefix, reserve);
    return reserve;
  }

  /**
   * Returns the reserve that helps after `quota-exceeded`. None helps with a limit inside a queue's folder.
   * @param fullPrefix the `prefix` of that error
   */
  forRefusal(fullPrefix = ''): Reserve | undefined {
    const prefix = fullPrefix.slice(this.db.prefix.length);
    if (sharedKey.startsWith(prefix)) return this.shared;
    return isPrefixOfQueues(prefix) ? this.ofLimit(prefix) : undefined;
  }

  /** The reserves of the prefixes that contain one of the keys. Inner ones come first, because outer ones must pay for their change too. */
  covering(keys: readonly string[]): Reserve[] {
    const ofLimits = [...this.#ofLimits.values()].filter(({ prefix }) =>
      keys.some((key) => key.startsWith(prefix)),
    );
    return [...ofLimits.sort((a, b) => b.prefix.length - a.prefix.length), this.shared];
  }

  readonly isLowFor = (key: string): boolean => this.covering([key]).some(({ isLow }) => isLow);
}
