import type { Client } from '@quorate/client';
import {
  isTemporary,
  kindOf,
  maxTxnOperations,
  readSpace,
  type RoomShortage,
  warnOnce,
  withoutOrder,
} from '@quorate/client/internals';
import { costOf, partsPrefixOf, type TopicKeys } from './keys.js';

/** A number of bytes that the topic may keep, or `give-way`: it keeps less when the store or its prefix is short of room. */
export type SizeLimit = number | 'give-way';

/** The next check is due after a client has stored this many bytes, or after this time. */
const usualInterval = { bytes: 32 * 1024, ms: 1000 };
/**
 * Far from a shortage, a client stores this share of the free space between two checks. Other
 * clients publish too.
 */
const uncheckedShare = 1 / 256;
/** A client keeps at most this many trimmers. Dropping one is harmless: its topic only gets its next check early. */
const maxTrimmers = 1000;

/** A batch with its parts. */
interface StoredBatch {
  readonly index: number;
  readonly keys: string[];
  bytes: number;
}

type Signal = AbortSignal | undefined;

/**
 * Removes a topic's oldest batches. The names of batches do not show their age, so it must list all of them.
 * It therefore checks in the background and at intervals, and slows the publisher only if a check falls behind.
 */
export class Trimmer {
  /** The check that is running. It never rejects. */
  running: Promise<void> | null = null;
  #interval = usualInterval;
  #checkedAt = -Infinity;
  /** The bytes that this client has stored since the last check began. */
  #uncheckedBytes = 0;
  #removedBatches = 0;
  /** When a check after a refusal last found nothing to remove. */
  #futileAt = -Infinity;

  constructor(
    private readonly db: Client,
    private readonly keys: TopicKeys,
    private readonly limit: SizeLimit,
  ) {}

  /** Returns the check for which a batch of this size must wait, or null if the batch may be stored at once. */
  checkBefore(bytes: number): Promise<void> | null {
    return this.#uncheckedBytes + bytes > this.#interval.bytes ? this.running : null;
  }

  onStored(bytes: number, signal: Signal): void {
    this.#uncheckedBytes += bytes;
    this.checkIfDue(signal);
  }

  /** Call this when a full store or prefix has refused a batch of this size. Returns whether old batches were removed for it. */
  async makeRoom(bytes: number, signal: Signal): Promise<boolean> {
    const removedBefore = this.#removedBatches;
    await this.running;
    // If other keys fill the room, each refusal would list the topic in vain.
    if (performance.now() >= this.#futileAt + this.#interval.ms) {
      await (this.running ??= this.#check(bytes, signal));
      if (this.#removedBatches === removedBefore) this.#futileAt = performance.now();
    }
    return this.#removedBatches > removedBefore;
  }

  checkIfDue(signal: Signal): void {
    const { bytes, ms } = this.#interval;
    if (this.#uncheckedBytes < bytes && performance.now() < this.#checkedAt + ms) return;
    this.running ??= this.#check(0, signal);
  }

  async #check(refusedBytes: number, signal: Signal): Promise<void> {
    try {
      do {
        this.#uncheckedBytes = 0;
        this.#checkedAt = performance.now();
        if (this.limit === 'give-way') await this.#giveWay(refusedBytes, signal);
        else await this.#trimTo(this.limit, refusedBytes, signal);
        refusedBytes = 0;
      } while (this.#uncheckedBytes >= this.#interval.bytes);
    } catch (error) {
      this.#checkedAt = -Infinity;
      if (!isTemporary(error) && kindOf(error) !== 'ended') {
        warnOnce(`The oldest messages in ${this.keys.prefix} were not removed: ${String(error)}`);
      }
    }
    this.running = null;
  }

  /**
   * The newest batch stays even if it is larger than the limit, because subscribers may have yet to read its parts.
   * A refused batch counts as the newest.
   */
  async #trimTo(maxBytes: number, refusedBytes: number, signal: Signal): Promise<void> {
    this.#interval = intervalAtLimit(maxBytes, 0);
    const stored = await this.#list(signal);
    const oldest = oldestOf(
      refusedBytes > 0 ? stored : stored.slice(0, -1),
      bytesOf(stored) + refusedBytes - maxBytes,
    );
    await this.#remove(oldest, signal);
    this.#interval = intervalAtLimit(maxBytes, stored.length - oldest.length);
  }

  async #giveWay(refusedBytes: number, signal: Signal): Promise<void> {
    const read = () => readSpace(this.db, this.keys.batches, { signal });
    const space = await read();
    const first = space.shortage ?? shortageFor(refusedBytes);
    if (first === null) {
      const bytes = Math.max(space.bytesUntilShortage * uncheckedShare, usualInterval.bytes);
      this.#interval = { ...usualInterval, bytes };
      return;
    }
    this.#interval = intervalAtLimit(first.keepBytes, 0);
    const stored = await this.#list(signal);
    // Other clients may have added or removed messages meanwhile.
    const shortage = (await read()).shortage ?? shortageFor(refusedBytes);
    if (shortage === null) {
      this.#interval = usualInterval;
      return;
    }
    const { excessBytes, keepBytes } = shortage;
    // This frees more than the excess, so that the topic need not be listed again at once.
    const wantedBytes = excessBytes + keepBytes;
    const spareBytes = bytesOf(stored) - keepBytes;
    const oldest = oldestOf(stored, Math.min(wantedBytes, spareBytes));
    await this.#remove(oldest, signal);
    this.#interval =
      wantedBytes < spareBytes
        ? usualInterval
        : intervalAtLimit(keepBytes, stored.length - oldest.length);
  }

  /** Returns the batches, oldest first. Parts without a batch are left out: they are being written, or expire soon. */
  async #list(signal: Signal): Promise<StoredBatch[]> {
    const { db, keys } = this;
    const byPartsPrefix = new Map<string, StoredBatch>();
    for await (const { key, index, bytes } of db.list(
      keys.batches,
      withoutOrder({ keysOnly: true, signal }),
    )) {
      const stored = { index, keys: [key], bytes: costOf(db.prefix + key, bytes) };
      byPartsPrefix.set(partsPrefixOf(keys, key), stored);
    }
    for await (const { key, bytes } of db.list(
      keys.parts,
      withoutOrder({ keysOnly: true, signal }),
    )) {
      const stored = byPartsPrefix.get(key.slice(0, key.lastIndexOf('/') + 1));
      if (stored === undefined) continue;
      stored.keys.push(key);
      stored.bytes += costOf(db.prefix + key, bytes);
    }
    return [...byPartsPrefix.values()].sort((one, other) => one.index - other.index);
  }

  async #remove(batches: readonly StoredBatch[], signal: Signal): Promise<void> {
    const removals = batches.flatMap(({ keys }) =>
      keys.map((key) => ({ type: 'remove', key }) as const),
    );
    for (let i = 0; i < removals.length; i += maxTxnOperations) {
      await this.db.txn({ then: removals.slice(i, i + maxTxnOperations) }, { signal });
    }
    this.#removedBatches += batches.length;
  }
}

/**
 * The shortage to assume when a batch was refused although the store or prefix is at most two thirds full. The batch is then
 * larger than a third of the quota or limit. So three times its size stands in for that limit, of which the topic keeps a twentieth.
 */
function shortageFor(refusedBytes: number): RoomShortage | null {
  if (refusedBytes === 0) return null;
  return { excessBytes: refusedBytes, keepBytes: (3 * refusedBytes) / 20 };
}

/**
 * The interval between checks for a topic that is at its limit. Each such check lists all batches. So the next check is due when
 * the topic may have grown by an eighth of the limit, or after one millisecond for each batch, but at least after a second.
 */
function intervalAtLimit(limitBytes: number, batches: number): typeof usualInterval {
  return { bytes: Math.max(limitBytes / 8, 1), ms: Math.max(usualInterval.ms, batches) };
}

/** Returns the fewest leading batches that together have at least this size, or all batches if they are smaller. */
function oldestOf(batches: readonly StoredBatch[], bytes: number): StoredBatch[] {
  const oldest: StoredBatch[] = [];
  let missingBytes = bytes;
  for (const batch of batches) {
    if (missingBytes <= 0) break;
    oldest.push(batch);
    missingBytes -= batch.bytes;
  }
  return oldest;
}

function bytesOf(batches: readonly StoredBatch[]): number {
  return batches.reduce((sum, { bytes }) => sum + bytes, 0);
}

const trimmersByClient = new WeakMap<Client, Map<string, Trimmer>>();

/** All `Topic` objects with the same client, name and limit share one trimmer, so a new object causes no further check. */
export function trimmerOf(db: Client, keys: TopicKeys, limit: SizeLimit): Trimmer {
  const trimmers = trimmersByClient.getOrInsertComputed(db, () => new Map());
  const name = `${keys.prefix}${limit}`;
  const trimmer = trimmers.get(name) ?? new Trimmer(db, keys, limit);
  trimmers.delete(name);
  trimmers.set(name, trimmer);
  const [longestUnused = ''] = trimmers.keys();
  if (trimmers.size > maxTrimmers) trimmers.delete(longestUnused);
  return trimmer;
}
