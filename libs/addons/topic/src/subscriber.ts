import type { Client, FollowOptions, QuorateError } from '@quorate/client';
import { backoffMs, cursorText, hasCode, isTemporary, pause } from '@quorate/client/internals';
import { type End, endOf, type Step, stepsIn } from './events.js';
import type { TopicKeys } from './keys.js';
import { LargeMessage } from './parts.js';
import type { Position } from './position.js';
import { StoredMessages } from './stored-messages.js';

/** Follows a topic by a watch. If the node no longer has the changes for that, catches up from the keys first. */
export class Subscriber {
  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly options: FollowOptions,
  ) {}

  /**
   * Reads the current end of the topic. It uses a watch, because only a watch returns the counter together with the cluster's id.
   * Resolves with null if the signal has aborted, or the client has closed.
   */
  async end(): Promise<End | null> {
    const { db, keys, options } = this;
    for await (const event of db.watch({ key: keys.count }, options)) return endOf(event, keys);
    return null;
  }

  async *fromNow(): AsyncGenerator<Step, void> {
    const end = await this.end();
    if (end !== null) yield* this.after(end);
  }

  /** Starts at the oldest stored message. Messages that expired before the subscription began cause no `missed`. */
  async *fromOldest(): AsyncGenerator<Step, void> {
    const end = await this.end();
    if (end === null) return;
    let hasBegun = false;
    for await (const step of this.after({ ...end, index: 1, count: 0 }, true)) {
      const { clusterId, count } = step.position;
      hasBegun ||= step.type === 'message' || count > end.count || clusterId !== end.clusterId;
      if (hasBegun) yield step;
    }
  }

  /** @param isBehind whether to read the stored batches before the watch starts */
  async *after(position: Position, isBehind = false): AsyncGenerator<Step, void> {
    const { signal, onDisconnect } = this.options;
    // As in a watch, an outage ends the subscription only if the cluster has never answered.
    let hasConnected = isBehind;
    let failures = 0;
    for (;;) {
      try {
        if (isBehind) {
          const end = await this.end();
          if (end === null) return;
          const stored = new StoredMessages(this.db, this.keys, signal);
          for await (const step of stored.between(position, end)) {
            yield this.#withParts(step);
            position = step.position;
          }
          position = end;
        }
        for await (const event of this.#changesAfter(position)) {
          hasConnected = true;
          for (const step of stepsIn(event, this.keys, position)) {
            yield this.#withParts(step);
            position = step.position;
          }
          failures = 0;
        }
        return;
      } catch (error) {
        if (signal?.aborted === true || (hasConnected && hasCode(error, 'closed'))) return;
        if (hasCode(error, 'history-missing')) isBehind = hasConnected = true;
        else if (hasConnected && isTemporary(error)) {
          onDisconnect?.(error as QuorateError);
          await pause(backoffMs(failures++, { firstMs: 500 }), { signal });
        } else throw error;
      }
    }
  }

  /** Reads the parts of a large message. If one of them is gone, the message is missed. */
  #withParts(step: Step): Step | Promise<Step> {
    if (step.type !== 'message' || !(step.data instanceof LargeMessage)) return step;
    const { position } = step;
    return step.data
      .read(this.db, this.keys, this.options.signal)
      .then((data) => (data === undefined ? { type: 'missed', position } : { ...step, data }));
  }

  #changesAfter({ clusterId, index }: Position) {
    // The position may be in the middle of a batch, so the watch must deliver that batch again.
    const after = cursorText({ clusterId, index: index - 1 });
    const watched = { key: this.keys.count, prefix: this.keys.batches };
    return this.db.watch(watched, { ...this.options, after, reset: false });
  }
}
