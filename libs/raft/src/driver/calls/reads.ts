import type { LogIndex, NodeId } from '../../core/entry.js';
import type { Read } from './call.js';
import { RequestQueue } from './request-queue.js';

/**
 * Reads of this node, from the call to the query. A linearizable read asks the leader for an index, and waits until
 * this node has applied the entry there (thesis §6.4). A bounded read waits until this node's state is recent enough.
 */
export class Reads extends RequestQueue<Read> {
  appliedIndex: LogIndex = 0;
  /** Reads that wait until the entry at their index is applied. */
  private unapplied: { readonly index: LogIndex; readonly reads: readonly Read[] }[] = [];
  /** Bounded reads that wait for a more recent state. */
  private stale: Read[] = [];

  get waitingForState(): readonly Read[] {
    return [...this.unapplied.flatMap(({ reads }) => reads), ...this.stale];
  }

  override add(read: Read): void {
    const { consistency } = read.needs;
    if (consistency === 'local' || consistency === 'bounded') this.serveFrom(0, [read]);
    else super.add(read);
  }

  /** Reads with the same needs share a request, because one confirmation of leadership is enough (thesis §6.4). */
  flush(): void {
    const batches: {
      readonly reads: Read[];
      readonly forward: boolean;
      readonly lease: boolean;
    }[] = [];
    for (const read of this.takeWaiting()) {
      const { forward } = read;
      const lease = read.needs.consistency === 'lease';
      const alike = batches.find((batch) => batch.forward === forward && batch.lease === lease);
      if (alike === undefined) batches.push({ reads: [read], forward, lease });
      else alike.reads.push(read);
    }
    for (const { reads, forward, lease } of batches) {
      this.hand(reads, { type: 'read', id: this.calls.newId(), forward, lease }, forward);
    }
  }

  /** Serves each read when this index, and the read's own `minIndex`, are applied. */
  serveFrom(index: LogIndex, reads: readonly Read[]): void {
    if (reads.every(({ needs }) => needs.minIndex <= index)) this.serveTogether(index, reads);
    else for (const read of reads) this.serveTogether(Math.max(index, read.needs.minIndex), [read]);
  }

  /** The state machine has applied all entries up to `appliedIndex`. */
  advanced(appliedIndex: LogIndex): void {
    this.appliedIndex = appliedIndex;
    if (this.unapplied.length > 0) {
      const waiting = this.unapplied;
      this.unapplied = [];
      for (const { index, reads } of waiting) this.serveTogether(index, reads);
    }
    this.serveBounded();
  }

  /** Call this when the state may have become more recent. Serves the bounded reads for which it is recent enough. */
  serveBounded(): void {
    if (this.stale.length === 0 || this.driver.replica.isBeingReplaced) return;
    const { stale: waiting } = this;
    const staleness = this.driver.staleness();
    this.stale = waiting.filter(({ needs }) => needs.maxStaleMs < staleness);
    for (const read of waiting) if (read.needs.maxStaleMs >= staleness) this.calls.serve(read);
  }

  /** Sends unanswered reads again if `isLost` returns true for the leader that they were sent to. */
  askAgain(isLost: (leader: NodeId | null) => boolean): void {
    for (const read of this.takeLost(isLost)) this.add(read);
  }

  override tidy(): void {
    super.tidy();
    this.unapplied = this.unapplied.filter(({ reads }) => reads.some(({ open }) => open));
    this.stale = this.stale.filter(({ open }) => open);
  }

  private serveTogether(index: LogIndex, reads: readonly Read[]): void {
    const mustWait = index > this.appliedIndex || this.driver.replica.isBeingReplaced;
    if (mustWait) this.unapplied.push({ index, reads });
    else for (const read of reads) this.serve(read);
  }

  private serve(read: Read): void {
    if (read.needs.consistency !== 'bounded') {
      this.calls.serve(read);
      return;
    }
    this.stale.push(read);
    this.serveBounded();
  }
}
