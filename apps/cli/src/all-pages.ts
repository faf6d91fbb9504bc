import type { Client, HttpRequest, Schema } from '@quorate/client';

/** The items of a route that answers in pages. */
export async function allPages<Item>(
  client: Client,
  { path, query }: HttpRequest,
  schema: Schema<{ items: Item[]; next: string | number | null }>,
): Promise<Item[]> {
  const items: Item[] = [];
  let after: string | number | undefined;
  do {
    const page = await client.request({ path, query: { ...query, after, limit: 1000 } }, schema);
    items.push(...page.items);
    after = page.next ?? undefined;
  } while (after !== undefined);
  return items;
}
