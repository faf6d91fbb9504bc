import type { Client } from '@quorate/client';
import { type Deadline, withoutOrder } from '@quorate/client/internals';
import type { Layout } from './layout.js';

/** The folders that are usually short come first. */
export const ticketFolders = ['running', 'stalled', 'delayed', 'waiting'] as const;

interface Search {
  readonly ids: Set<string>;
  /** The keys of the tickets, by the ids of their jobs. */
  readonly found: Promise<Map<string, string>>;
  hasBegun: boolean;
}

/** The latest search in each queue. */
const searchesByClient = new WeakMap<Client, Map<string, Search>>();

/**
 * Returns a list with the key of the job's ticket, or an empty list. It can miss a ticket that moves. A search lists the whole queue,
 * so a client runs one search at a time, and all calls that arrive meanwhile share the next search.
 */
export async function searchTicket(
  db: Client,
  layout: Layout,
  id: string,
  deadline: Deadline,
): Promise<string[]> {
  const searches = searchesByClient.getOrInsertComputed(db, () => new Map());
  const latest = searches.get(layout.name);
  const run = async () => {
    await Promise.allSettled([latest?.found]);
    search.hasBegun = true;
    try {
      return await findTickets(db, layout, search.ids, deadline);
    } finally {
      if (searches.get(layout.name) === search) searches.delete(layout.name);
    }
  };
  const search: Search =
    latest?.hasBegun === false ? latest : { ids: new Set(), found: run(), hasBegun: false };
  searches.set(layout.name, search);
  search.ids.add(id);
  const key = (await search.found).get(id);
  return key === undefined ? [] : [key];
}

async function findTickets(
  db: Client,
  layout: Layout,
  ids: ReadonlySet<string>,
  deadline: Deadline,
) {
  const found = new Map<string, string>();
  for (const folder of ticketFolders) {
    const options = withoutOrder({ ...deadline.terms(), keysOnly: true });
    for await (const { key } of db.list(layout.key(folder), options)) {
      const { id } = layout.ticketIn(key);
      if (ids.has(id)) found.set(id, key);
      if (found.size === ids.size || deadline.leftMs <= 1) return found;
    }
  }
  return found;
}
