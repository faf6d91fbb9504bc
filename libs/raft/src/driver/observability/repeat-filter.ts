/** A reason is reported again after this time. */
const repeatAfterMs = 60_000;
/** Reasons to remember. Beyond this number, the oldest is removed. */
const maxReasons = 64;

/**
 * Decides which refusals to report. A refused peer retries every second; reporting the same reason only once a
 * minute leaves room for other events in the ring and the log.
 */
export class RepeatFilter {
  private readonly reportedAt = new Map<string, number>();

  constructor(private readonly now: () => number) {}

  /** Whether to report this reason. If so, repeats return false for a minute. */
  isNew(reason: string): boolean {
    const now = this.now();
    if (now - (this.reportedAt.get(reason) ?? -Infinity) < repeatAfterMs) return false;
    this.reportedAt.delete(reason);
    this.reportedAt.set(reason, now);
    if (this.reportedAt.size > maxReasons) {
      const [oldest = ''] = this.reportedAt.keys();
      this.reportedAt.delete(oldest);
    }
    return true;
  }
}
