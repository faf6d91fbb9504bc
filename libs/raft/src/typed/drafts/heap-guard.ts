import { heapUse } from '../../platform.js';

const stepsPerLook = 4096;
const usableShare = 0.85;
/** The rest of a full heap may be garbage, so work that has taken less than this share continues. */
const ownShare = 1 / 16;

/** A draft takes several times the memory of its object. So work on a whole large state must fail before it ends the process. */
export class HeapGuard {
  private steps = 0;
  private leastBytes = Infinity;

  /** Call this for each object. @throws RangeError */
  readonly step = (): void => {
    if (++this.steps % stepsPerLook !== 0) return;
    const { usedBytes, limitBytes } = heapUse();
    this.leastBytes = Math.min(this.leastBytes, usedBytes);
    const ownBytes = usedBytes - this.leastBytes;
    if (usedBytes < limitBytes * usableShare || ownBytes < limitBytes * ownShare) return;
    throw new RangeError(
      `it uses more objects than the heap of this process (${Math.round(limitBytes / 2 ** 20)} MiB) has room for. ` +
        'Split it into steps, each with a part of the data, or raise --max-old-space-size',
    );
  };
}
