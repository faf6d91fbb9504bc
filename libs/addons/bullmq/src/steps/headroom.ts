import { type CallOptions, type Client, QuorateError } from '@quorate/client';
import { type Limits, type QueueLimit, readLimits } from '../prefix-limits.js';
import { costOf } from './reserve.js';
import type { Write } from './draft.js';

/** New jobs may fill this share of a limit. The rest is for the results and logs of the jobs that are there already. */
export const shareForAdditions = 7 / 8;
/** Above this share of a limit, each addition reads the present use, because other processes add jobs too. */
const shareWithoutReading = 3 / 4;
/** More than the open transactions of a queue add, unless their jobs are very large. */
const bytesUnderWay = 1024 * 1024;

/**
 * Keeps the last eighth of each limit free for workers. That room cannot be a reserve, because each transaction rewrites
 * a reserve's whole value. The check is no condition of the transaction, so simultaneous producers may take some of the room.
 */
export class Headroom {
  #limits: readonly QueueLimit[] | undefined;
  /** What this process has tried to add since it has read the limits. */
  #addedBytes = 0;

  constructor(private readonly db: Client) {}

  /** If not, send one addition at a time, because the use of a limit does not show the additions that are under way. */
  get isFarFromLimits(): boolean {
    const isFar = ({ usedBytes, limitBytes }: QueueLimit) =>
      usedBytes + this.#addedBytes + bytesUnderWay <= limitBytes * shareWithoutReading;
    return this.#limits?.every(isFar) ?? false;
  }

  /** Call this regularly, so that `check` learns of new limits, and of what others have written. */
  async readLimits(options: CallOptions): Promise<Limits> {
    const addedBefore = this.#addedBytes;
    const limits = await readLimits(this.db, options);
    this.#limits = [...limits.aboveQueues, ...limits.ofQueues];
    this.#addedBytes = Math.max(this.#addedBytes - addedBefore, 0);
    return limits;
  }

  /** @throws QuorateError `quota-exceeded` if the writes of new jobs would take the workers' room */
  async check(writes: readonly Write[], options: CallOptions): Promise<void> {
    const isNear = (limit: QueueLimit) => {
      const bytes = this.#bytesUnder(limit.prefix, writes);
      const usedBytes = limit.usedBytes + this.#addedBytes + bytes;
      return bytes > 0 && usedBytes > limit.limitBytes * shareWithoutReading;
    };
    if (this.#limits?.some(isNear) ?? true) await this.readLimits(options);
    if (!this.#limits?.length) return;
    for (const limit of this.#limits.toReversed()) {
      checkHeadroom(limit, this.#bytesUnder(limit.prefix, writes));
    }
    this.#addedBytes += this.#bytesUnder('', writes);
  }

  #bytesUnder(prefix: string, writes: readonly Write[]): number {
    let bytes = 0;
    for (const write of writes) {
      if (write.type !== 'set' || !write.key.startsWith(prefix)) continue;
      bytes += costOf(this.db.prefix + write.key, write);
    }
    return bytes;
  }
}

/** @throws QuorateError `quota-exceeded` if new jobs of this size would take the workers' room */
export function checkHeadroom(limit: QueueLimit, bytes: number): void {
  const { fullPrefix: prefix, limitBytes, usedBytes } = limit;
  const freeBytes = Math.max(Math.floor(limitBytes * shareForAdditions) - usedBytes, 0);
  if (bytes <= freeBytes) return;
  const message = `The prefix '${prefix}' is full: it has ${freeBytes} bytes left for new jobs, and these need about ${bytes}. The last eighth of its limit is kept for workers. Nothing was changed. Remove jobs, or raise the limit: quorate limit set ${prefix} SIZE.`;
  throw new QuorateError('quota-exceeded', message, { status: 507, prefix });
}
