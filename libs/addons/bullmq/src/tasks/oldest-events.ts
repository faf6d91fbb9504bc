import type { ListedKey } from '@quorate/client';
import type { QueueAccess } from '../queue-access.js';
import { uniqueName } from '../unique-name.js';

/** The first page is short, because there may be many streams, and most callers stop early. */
const firstPageLength = 100;
const pageLength = 1000;

/**
 * Lists the keys of these streams in portions, in the order in which the cluster wrote them.
 *
 * A key's name begins with the time on its writer's clock, so names are only roughly in that order. The keys of a clock that
 * was far ahead sort last, although they may be the oldest. So each stream is read as two ranges, before and after the present
 * time, and all ranges are merged by the keys' indexes.
 */
export async function* oldestEvents(
  access: QueueAccess,
  streams: readonly string[],
): AsyncGenerator<ListedKey[], void> {
  const now = uniqueName();
  const ranges = streams.flatMap((stream) => [
    new KeyRange(access, `${stream}/`, { before: `${stream}/${now}` }),
    new KeyRange(access, `${stream}/`, { after: `${stream}/${now}` }),
  ]);
  for (let knownUpTo = 0; knownUpTo !== Infinity;) {
    const indexes = await Promise.all(ranges.map((range) => range.listIfEmpty()));
    knownUpTo = indexes.reduce((a, b) => Math.min(a, b), Infinity);
    yield ranges.flatMap((range) => range.takeUpTo(knownUpTo)).sort((a, b) => a.index - b.index);
  }
}

class KeyRange {
  #keys: ListedKey[] = [];
  #after: string | undefined;
  #limit = firstPageLength;
  /** The highest index that was listed, or Infinity when the whole range was listed. */
  #knownUpTo = 0;

  constructor(
    private readonly access: QueueAccess,
    private readonly prefix: string,
    private readonly bounds: { readonly before?: string; readonly after?: string },
  ) {
    this.#after = bounds.after;
  }

  /** Lists the next page if all keys were taken. Returns the index up to which the keys of the range are known. */
  async listIfEmpty(): Promise<number> {
    if (this.#keys.length > 0 || this.#knownUpTo === Infinity) return this.#knownUpTo;
    const { before = '\uffff' } = this.bounds;
    const limit = this.#limit;
    const page = await this.access.listWithIndexes(this.prefix, { after: this.#after, limit });
    this.#keys = page.filter(({ key }) => key < before);
    this.#after = page.at(-1)?.key;
    this.#limit = pageLength;
    const isLastPage = this.#keys.length < limit;
    this.#knownUpTo = isLastPage ? Infinity : Math.max(...page.map(({ index }) => index));
    return this.#knownUpTo;
  }

  takeUpTo(index: number): ListedKey[] {
    const taken = this.#keys.filter((key) => key.index <= index);
    this.#keys = this.#keys.filter((key) => key.index > index);
    return taken;
  }
}
