import { namesOf, type Selection } from '@quorate/contract';
import type { StoreChange, FormerKey } from '@quorate/kv';
import type { Budget, Reservation } from '../budget/budget.js';

const MIB = 1024 * 1024;
/** The objects of a stream. The objects of its request are part of the reservation of its connection. */
const STREAM_BYTES = 1024;
/** A name in a selection and in an index, without its characters. */
const NAME_BYTES = 112;
/** A character is in the name and in the URL, where some are escaped. */
const NAME_CHARACTER_BYTES = 3;
/** The largest entry fits. */
const MIN_BACKLOG_BYTES = 4 * MIB;
/** The largest piece fits. */
const MIN_UNREAD_BYTES = 2 * MIB;

export interface MemoryLimits {
  /** The limit for the open streams and their names. */
  readonly streamBytes: number;
  /** The limit for the changes that wait for their streams, and the former values that resets need. */
  readonly backlogBytes: number;
  /** The limit for the text that sinks hold. */
  readonly unreadBytes: number;
}

/** The parts of the budget that streams can take. The rest is always left to other requests. */
export class StreamMemory {
  readonly streams: Share;
  readonly backlogs: Share;
  readonly unread: Share;

  constructor(budget: Budget, limits: Partial<MemoryLimits>) {
    const { limitBytes } = budget;
    this.streams = new Share(budget, limits.streamBytes ?? (limitBytes * 3) / 16);
    this.backlogs = new Share(budget, limits.backlogBytes ?? limitBytes / 4);
    this.unread = new Share(budget, limits.unreadBytes ?? limitBytes / 8);
  }

  /** Returns false if there is no room. An admitted stream can work even while requests fill the budget. */
  admit(selection: Selection): boolean {
    if (!this.streams.take(STREAM_BYTES + sizeOfNames(selection))) return false;
    const hasRoom =
      this.backlogs.setAside(MIN_BACKLOG_BYTES) && this.unread.setAside(MIN_UNREAD_BYTES);
    if (!hasRoom) this.dismiss(selection);
    return hasRoom;
  }

  dismiss(selection: Selection): void {
    this.streams.giveBack(STREAM_BYTES + sizeOfNames(selection));
    if (this.streams.usedBytes > 0) return;
    this.backlogs.setAside(0);
    this.unread.setAside(0);
  }
}

export function sizeOfNames(selection: Selection): number {
  return namesOf(selection).reduce(
    (bytes, { length }) => bytes + NAME_BYTES + NAME_CHARACTER_BYTES * length,
    0,
  );
}

/** A part of the budget with a limit of its own. */
export class Share {
  #usedBytes = 0;
  #minBytes = 0;
  #reservation: Reservation | null = null;

  constructor(
    private readonly budget: Budget,
    readonly limitBytes: number,
  ) {}

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** What it uses beyond the bytes that are set aside. */
  get extraBytes(): number {
    return Math.max(0, this.#usedBytes - this.#minBytes);
  }

  /** Returns false, and takes nothing, if this share or the budget has no room. */
  take(bytes: number): boolean {
    const used = this.#usedBytes + bytes;
    return used <= this.limitBytes && this.#resize(used, this.#minBytes);
  }

  giveBack(bytes: number): void {
    this.#resize(this.#usedBytes - bytes, this.#minBytes);
  }

  /** Keeps this much reserved even while it is not used. Returns false if the budget has no room. */
  setAside(bytes: number): boolean {
    return this.#resize(this.#usedBytes, Math.min(bytes, this.limitBytes));
  }

  #resize(usedBytes: number, minBytes: number): boolean {
    this.#reservation ??= this.budget.reserve(0);
    if (this.#reservation?.resize(Math.max(usedBytes, minBytes)) !== true) return false;
    this.#usedBytes = usedBytes;
    this.#minBytes = minBytes;
    return true;
  }
}

/** The memory of a change besides its key and value, roughly. */
const CHANGE_BYTES = 200;
/** What one stream needs to refer to something that is kept. */
const REFERENCE_BYTES = 64;
/** An array with its count of holders, and each of its elements. */
const LIST_BYTES = 128;
const ELEMENT_BYTES = 16;

type Item = StoreChange | FormerKey;

export function sizeOf(item: Item): number {
  if ('name' in item) return CHANGE_BYTES + item.name.length + (item.holder?.value.length ?? 0);
  return CHANGE_BYTES + item.key.length + ('stored' in item ? (item.stored?.value.length ?? 0) : 0);
}

export function sizeOfAll(items: readonly Item[]): number {
  return items.reduce((bytes, item) => bytes + sizeOf(item), 0);
}

/** Counts what streams keep until they have sent it. Something that several streams keep counts once. */
export class KeptChanges {
  readonly #holders = new Map<Item | readonly Item[], number>();

  constructor(readonly share: Share) {}

  /** Returns false, and holds nothing, if there is no room. */
  hold(kept: Item | readonly Item[]): boolean {
    const bytes = REFERENCE_BYTES + this.#count(kept, 1);
    if (this.share.take(bytes)) return true;
    this.#count(kept, -1);
    return false;
  }

  release(kept: Item | readonly Item[]): void {
    this.share.giveBack(REFERENCE_BYTES + this.#count(kept, -1));
  }

  /** Returns the size of all that has got its first holder, or lost its last. */
  #count(kept: Item | readonly Item[], step: 1 | -1): number {
    const before = this.#holders.get(kept) ?? 0;
    const after = before + step;
    if (after === 0) this.#holders.delete(kept);
    else this.#holders.set(kept, after);
    if (before > 0 && after > 0) return 0;
    if (!('length' in kept)) return sizeOf(kept);
    return kept.reduce((sum, item) => sum + ELEMENT_BYTES + this.#count(item, step), LIST_BYTES);
  }
}
