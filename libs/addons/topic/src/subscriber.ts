import type { Client, FollowOptions, QuorateError } from '@quorate/client';
import { cursorText, hasCode, isPassing, pauseUntil } from '@quorate/client/internals';
import { type End, endOf, type Step, stepsIn } from './events.js';
import type { TopicKeys } from './keys.js';
import type { Position } from './position.js';
import { StoredMessages } from './stored-messages.js';

const retryMs = 500;

/** Follows a topic by a watch. If the node no longer has the changes for that, catches up from the keys first. */
export class Subscriber {
  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly options: FollowOptions,
  ) {}

  /** Only a watch gives the counter together with the cluster's id. null if the signal has aborted, or the client has closed. */
  async end(): Promise<End | null> {
    const { db, keys, options } = this;
    for await (const event of db.watch({ key: keys.count }, options)) return endOf(event, keys);
    return null;
  }

  async *fromNow(): AsyncGenerator<Step, void> {
    const end = await this.end();
    if (end !== null) yield* this.after(end);
  }

  /** The earlier messages that have expired before the first one is read do not count as missed. */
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

  /** @param isBehind whether to begin with the keys. It stays true, and then also shows that the cluster has answered once. */
  async *after(position: Position, isBehind = false): AsyncGenerator<Step, void> {
    const { signal, onDisconnect } = this.options;
    for (;;) {
      try {
        if (isBehind) {
          const end = await this.end();
          if (end === null) return;
          const stored = new StoredMessages(this.db, this.keys, signal);
          for await (const step of stored.between(position, end)) {
            position = step.position;
            yield step;
          }
          position = end;
        }
        for await (const event of this.#changesAfter(position)) {
          for (const step of stepsIn(event, this.keys, position)) {
            position = step.position;
            yield step;
          }
        }
        return;
      } catch (error) {
        if (signal?.aborted === true || (isBehind && hasCode(error, 'closed'))) return;
        if (hasCode(error, 'history-missing')) isBehind = true;
        else if (isBehind && isPassing(error)) {
          onDisconnect?.(error as QuorateError);
          await pauseUntil(performance.now() + retryMs, signal);
        } else throw error;
      }
    }
  }

  #changesAfter({ clusterId, index }: Position) {
    // The position may be in the middle of a batch.
    const after = cursorText({ clusterId, index: index - 1 });
    const watched = { key: this.keys.count, prefix: this.keys.batches };
    return this.db.watch(watched, { ...this.options, after, reset: false });
  }
}
