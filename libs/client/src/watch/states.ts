import type { LockHolder } from '@quorate/contract';
import type { Entry } from '../keys/entry.js';
import type { WatchEvent } from './events.js';

type Arrivals = AsyncIterable<readonly WatchEvent[]>;

/** The keys after each arrival of events. Later changes do not alter a map that was yielded. */
export async function* keyStates(
  arrivals: Arrivals,
): AsyncGenerator<ReadonlyMap<string, Entry>, void> {
  let keys = new Map<string, Entry>();
  for await (const events of arrivals) {
    for (const event of events) {
      if (event.type === 'reset') keys = new Map(event.items.map((item) => [item.key, item]));
      for (const change of event.type === 'change' ? event.changes : []) {
        if (change.type === 'set') keys.set(change.key, change.entry);
        else if (change.type !== 'lock') keys.delete(change.key);
      }
    }
    yield new Map(keys);
  }
}

/** The holder of one lock after each arrival of events. */
export async function* holderStates(arrivals: Arrivals): AsyncGenerator<LockHolder | null, void> {
  for await (const events of arrivals) {
    const event = events.at(-1);
    if (event?.type === 'reset') yield event.locks[0] ?? null;
    const change = event?.type === 'change' ? event.changes.at(-1) : undefined;
    if (change?.type === 'lock') yield change.holder;
  }
}
