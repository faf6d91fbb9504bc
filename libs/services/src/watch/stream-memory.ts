import { namesOf, type Selection } from '@quorate/contract';
import type { Budget } from '../budget/budget.js';
import { Share } from './share.js';

const MIB = 1024 * 1024;
/** The objects of a stream. Those of its request are part of the reservation of its connection. */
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
