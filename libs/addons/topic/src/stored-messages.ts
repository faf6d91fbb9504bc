import type { Client, ListedKey } from '@quorate/client';
import { withoutOrder } from '@quorate/client/internals';
import { messagesIn } from './batches.js';
import { type End, gapBefore, messageSteps, countAlreadyRead, type Step } from './events.js';
import { messageCountIn, type TopicKeys } from './keys.js';
import type { Position } from './position.js';

const maxPageBytes = 2 * 1024 * 1024;
const maxPageBatches = 1000;

interface Batch extends ListedKey {
  /** The number of its messages. */
  count: number;
}

/** Reads messages from the keys, in pages, for a subscriber that is too far behind for a watch. */
export class StoredMessages {
  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly signal: AbortSignal | undefined,
  ) {}

  async *between(from: Position, end: End): AsyncGenerator<Step, void> {
    // The cursor is from another cluster, or from before a restore. Its log index cannot show which messages are new.
    if ((from.clusterId ?? end.clusterId) !== end.clusterId || from.index > end.index) {
      yield { type: 'missed', position: end };
      return;
    }
    const batches = await this.#list(from.index, end.index);
    const kept = batches.reduce(
      (sum, { index, count }) => sum + count - countAlreadyRead(index, from),
      0,
    );
    const gap = gapBefore(kept, from, end);
    if (gap !== null) yield gap;

    let position = gap?.position ?? from;
    let isInGap = gap !== null;
    for await (const [{ index, count }, messages] of this.#read(batches)) {
      const unread = count - countAlreadyRead(index, position);
      if (unread <= 0) continue;
      const next = { ...end, index: index + 1, count: position.count + unread };
      // A batch may be damaged, or may have expired since it was listed.
      if (messages.length === count) yield* messageSteps(index, messages, position);
      else if (!isInGap) yield { type: 'missed', position: next };
      isInGap = messages.length !== count;
      position = next;
    }
  }

  /** Lists the batches whose log index is at least `fromIndex` and below `endIndex`, oldest first. */
  async #list(fromIndex: number, endIndex: number): Promise<Batch[]> {
    const { db, keys, signal } = this;
    const batches: Batch[] = [];
    for await (const listed of db.list(keys.batches, withoutOrder({ keysOnly: true, signal }))) {
      if (listed.index < fromIndex || listed.index >= endIndex) continue;
      batches.push({ ...listed, count: messageCountIn(listed.key) ?? 0 });
    }
    const uncounted = batches.filter(({ count }) => count === 0);
    for await (const [batch, messages] of this.#read(uncounted)) batch.count = messages.length;
    return batches.filter(({ count }) => count > 0).sort((one, other) => one.index - other.index);
  }

  async *#read(batches: readonly Batch[]): AsyncGenerator<readonly [Batch, unknown[]], void> {
    const { db, signal } = this;
    const readOne = async (batch: Batch) =>
      [batch, messagesIn(await db.getEntry(batch.key, { signal }))] as const;
    for (const page of pagesOf(batches)) yield* await Promise.all(page.map(readOne));
  }
}

function* pagesOf(batches: readonly Batch[]): Generator<Batch[], void> {
  const page: Batch[] = [];
  let bytes = 0;
  for (const batch of batches) {
    bytes += batch.bytes;
    if (page.push(batch) < maxPageBatches && bytes < maxPageBytes) continue;
    yield page.splice(0);
    bytes = 0;
  }
  yield page;
}
