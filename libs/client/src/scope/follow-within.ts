import { checkNames, checkOptions, plainOptions } from '../arguments/check-options.js';
import { closedError } from '../error.js';
import { Entry } from '../keys/entry.js';
import type { WatchOptions } from '../options.js';
import type { Change, Watched, WatchEvent } from '../watch/events.js';
import { selectionOf } from '../watch/selections.js';
import type { Watches } from '../watch/watches.js';
import type { Scope } from './scope.js';

/** Like `Watches.follow`, with the names of a scope. It also ends with the scope, and with `ended`. */
export async function* followWithin(
  scope: Scope,
  watches: Watches,
  watched: Watched,
  options: WatchOptions,
  ended: AbortSignal,
): AsyncGenerator<WatchEvent[], void> {
  const { signal, release } = scope.signalWith(options.signal, ended);
  const ofWatch = { ...plainOptions('watch', options), signal };
  try {
    if (scope.isRoot) return yield* watches.follow(watched, ofWatch);
    if (scope.isClosed) throw closedError();
    for await (const events of watches.follow(fullNames(scope, watched), ofWatch)) {
      yield events.map((event) => relativeEvent(scope, event));
    }
  } finally {
    release();
  }
}

/** Checks the arguments of `watch`, and yields single events until the scope or the signal ends. */
export async function* eventsWithin(
  scope: Scope,
  watches: Watches,
  watched: Watched,
  options: WatchOptions,
  ended: AbortSignal,
): AsyncGenerator<WatchEvent, void> {
  checkOptions('watch', options);
  if (typeof watched === 'object') {
    checkNames('the first argument of watch', watched, ['prefix', 'key', 'lock']);
  }
  for await (const events of followWithin(scope, watches, watched, options, ended)) {
    for (const event of events) {
      if (scope.isClosed || options.signal?.aborted === true) return;
      yield event;
    }
  }
}

function fullNames(scope: Scope, watched: Watched): Watched {
  const { prefix, key, lock } = selectionOf(watched);
  const full = (names: readonly string[]) => names.map((name) => scope.full(name, 'watched name'));
  return { prefix: full(prefix), key: full(key), lock: full(lock) };
}

function relativeEvent(scope: Scope, event: WatchEvent): WatchEvent {
  if (event.type === 'progress') return event;
  if (event.type === 'change') {
    return { ...event, changes: event.changes.map((change) => relativeChange(scope, change)) };
  }
  return {
    ...event,
    items: event.items.map((item) => new Entry(scope.relative(item.key), item)),
    locks: event.locks.map((holder) => ({ ...holder, name: scope.relative(holder.name) })),
  };
}

function relativeChange(scope: Scope, change: Change): Change {
  if (change.type === 'lock') {
    const name = scope.relative(change.name);
    return { ...change, name, holder: change.holder && { ...change.holder, name } };
  }
  const key = scope.relative(change.key);
  return change.type === 'set'
    ? { ...change, key, entry: new Entry(key, change.entry) }
    : { ...change, key };
}
