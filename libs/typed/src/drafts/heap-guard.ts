import { heapUse } from '@quorate/raft/typed-support';

const MIB = 1024 * 1024;
const usableShare = 0.85;
/** The rest of a full heap may be garbage, so work that needs less than this share continues. */
const ownShare = 1 / 16;
/** About what one step takes at once. It only decides how often the heap is measured. */
const stepBytes = 256;

/** Drafts and changes take several times the memory of their data. So work on a large state must fail before it ends the process. */
export class HeapGuard {
  private unmeasuredBytes = 0;
  private leastBytes = Infinity;
  /** What the change will need after the action has returned. */
  private laterBytes = 0;

  /** Call this for each new entry of a draft. @throws RangeError */
  wrote(): void {
    this.step(100);
  }

  /** Call this for each value that goes into the change. @throws RangeError */
  readonly stores = (value: unknown): void => {
    this.step(typeof value === 'string' ? 24 + 3 * value.length : 24);
  };

  /** Call this for each object that is used. @throws RangeError */
  step(laterBytes = 0): void {
    this.laterBytes += laterBytes;
    this.unmeasuredBytes += stepBytes + laterBytes;
    if (this.unmeasuredBytes < MIB) return;
    this.unmeasuredBytes = 0;
    const { usedBytes, limitBytes } = heapUse();
    this.leastBytes = Math.min(this.leastBytes, usedBytes);
    const neededBytes = usedBytes + this.laterBytes;
    if (neededBytes < limitBytes * usableShare) return;
    if (neededBytes - this.leastBytes < limitBytes * ownShare) return;
    throw new RangeError(
      `the heap of this process (${Math.round(limitBytes / MIB)} MiB) has no space for so much data in one call. ` +
        'Split the call into steps, each with a part of the data, or raise --max-old-space-size',
    );
  }
}
