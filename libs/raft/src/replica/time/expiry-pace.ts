import type { Entry } from '../../core/entry.js';

/** Without any writes, a round has at most this many entries. Calls that arrive meanwhile wait for all of them. */
const baseEntries = 4;
/** A round may have one more entry for each this many bytes of commands. Usually they set far fewer deadlines than it ends. */
const bytesPerEntry = 16 * 1024;
/** Added for each command, because even an empty one can set a deadline. */
const overheadBytes = 32;

/**
 * Decides how many time entries the leader appends together. One entry ends a limited number of deadlines, and while it
 * is committed, clients can set many more. So the number grows while passed deadlines wait, in proportion to the writes.
 */
export class ExpiryPace {
  private entries = 1;
  /** The size of the commands that were applied since the previous round. */
  private bytes = 0;

  applied({ data }: Entry): void {
    this.bytes += overheadBytes + data.length;
  }

  /** @param isBehind whether the previous round has left passed deadlines */
  nextRound(isBehind: boolean): number {
    const most = baseEntries + Math.floor(this.bytes / bytesPerEntry);
    this.entries = Math.min(most, isBehind ? 2 * this.entries : Math.ceil(this.entries / 2));
    this.bytes = 0;
    return this.entries;
  }
}
