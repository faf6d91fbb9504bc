import { type CallOptions, type Client, type FollowOptions, QuorateError } from '@quorate/client';
import {
  checkNames,
  closedError,
  isObject,
  isWholeNumber,
  jsonOf,
  maxTtlMs,
  must,
} from '@quorate/client/internals';
import type { Step, TopicEvent } from './events.js';
import { keysOf } from './keys.js';
import { cursorOf, positionOf } from './position.js';
import { publish } from './publisher.js';
import { Subscriber } from './subscriber.js';

export interface TopicOptions {
  /** How long the cluster keeps the messages that this object publishes. Default 60,000. */
  readonly keepMs?: number | undefined;
}

export interface SubscribeOptions extends FollowOptions {
  /** The `cursor` of an event, or the result of `cursor()`. Without it, the subscription starts when it has connected. */
  readonly after?: string | undefined;
  /** Where to start without `after`. `oldest` also yields all messages that the cluster still keeps. Default `now`. */
  readonly from?: 'now' | 'oldest' | undefined;
}

/** Messages in JSON, which all subscribers get in one order. `T` is not checked. */
export interface Topic<T> {
  /** Resolves when the message is committed. The messages of one client keep the order of its calls, even if it awaits none. */
  publish(data: T): Promise<void>;
  /** Each message once and in order, also through outages. The loop ends and fails like that of a watch. */
  subscribe(options?: SubscribeOptions): AsyncGenerator<TopicEvent<T>, void>;
  /** The present end of the topic. A subscription after it gets each message that is published from now on. */
  cursor(options?: Pick<CallOptions, 'signal'>): Promise<string>;
}

/** @throws QuorateError `invalid-argument` */
export function topic<T = unknown>(db: Client, name: string, options: TopicOptions = {}): Topic<T> {
  return abortableTopic(db, name, options);
}

/** @param abandoned aborts the open calls of `publish`, for which `close` of the client would wait */
export function abortableTopic<T>(
  db: Client,
  name: string,
  options: TopicOptions,
  abandoned?: AbortSignal,
): Topic<T> {
  must(isObject(db) && 'watch' in db, 'The first argument of topic must be a client.');
  must(
    typeof name === 'string' && /^[^/]{1,200}$/.test(name),
    'The name of a topic must be text of 1 to 200 characters, without a slash.',
  );
  checkNames('topic', options, ['keepMs']);
  const { keepMs = 60_000 } = options;
  must(
    isWholeNumber(keepMs, 1, maxTtlMs),
    'keepMs must be a whole number of milliseconds, from 1 to one year.',
  );
  const keys = keysOf(name);

  function stepsOf({
    after,
    from = 'now',
    signal,
    onDisconnect,
  }: SubscribeOptions): AsyncIterable<Step> {
    must(
      ['now', 'oldest'].includes(from),
      "The option from must be 'now' or 'oldest'. Pass a cursor as after.",
    );
    const subscriber = new Subscriber(db, keys, { signal, onDisconnect });
    if (after !== undefined) return subscriber.after(positionOf(name, after));
    return from === 'now' ? subscriber.fromNow() : subscriber.fromOldest();
  }

  async function* follow(subscription: SubscribeOptions): AsyncGenerator<TopicEvent<T>, void> {
    for await (const { position, ...step } of stepsOf(subscription)) {
      if (subscription.signal?.aborted === true) return;
      yield { ...step, cursor: cursorOf(name, position) } as TopicEvent<T>;
    }
  }

  return {
    async publish(data) {
      // `list.map(news.publish)` passes three arguments.
      must(arguments.length !== 2, 'publish takes only the message. Pass keepMs to topic.');
      return db.keepOpen((open) =>
        publish(open, keys, jsonOf(data), { keepMs, signal: abandoned }),
      );
    },

    subscribe(subscription = {}) {
      checkNames('subscribe', subscription, ['after', 'from', 'signal', 'onDisconnect']);
      return follow(subscription);
    },

    async cursor(call = {}) {
      checkNames('cursor', call, ['signal']);
      const position = await new Subscriber(db, keys, call).end();
      if (position !== null) return cursorOf(name, position);
      if (call.signal?.aborted !== true) throw closedError();
      throw new QuorateError('aborted', 'The call was aborted.', { cause: call.signal.reason });
    },
  };
}
