import { closedError } from '../error.js';
import { Entry } from '../keys/entry.js';
import type { WatchOptions } from '../options.js';
import type { Change, Watched, WatchEvent } from '../watch/events.js';
import { selectionOf } from '../watch/selections.js';
import type { Watches } from '../watch/watches.js';
import type { Scope } from './scope.js';

/** Like `Watches.follow`, with the names of a scope. The watch ends when the scope closes. */
export async function* followWithin(
  scope: Scope,
  watches: Watches,
  watched: Watched,
  options: WatchOptions,
): AsyncGenerator<WatchEvent[], void> {
  if (scope.isRoot) return yield* watches.follow(watched, options);
  if (scope.isClosed) throw closedError();
  const { prefix, key, lock } = selectionOf(watched);
  const full = (names: readonly string[]) => names.map((name) => scope.full(name, 'watched name'));
  const selection = { prefix: full(prefix), key: full(key), lock: full(lock) };
  const { signal, release } = scope.signalWith(options.signal);
  try {
    for await (const events of watches.follow(selection, { ...options, signal })) {
      yield events.map((event) => relativeEvent(scope, event));
    }
  } finally {
    release();
  }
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
