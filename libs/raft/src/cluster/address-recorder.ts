import type { Member } from '../core/configuration.js';
import type { Caller } from '../driver/calls/caller.js';
import type { Driver } from '../driver/driver.js';
import type { AddressBook } from './address-book.js';
import type { ClusterIdentity } from './cluster-identity.js';

/** Time between two attempts, in milliseconds. Meanwhile a leader may be elected, or another member may do the work. */
const retryMs = 1000;

/** Asks the leader to record the current addresses and attributes of members in the configuration. */
export class AddressRecorder {
  private readonly stopped = new AbortController();
  private cancelTimer: (() => void) | null = null;
  private isBusy = false;

  constructor(
    private readonly driver: Driver,
    private readonly caller: Caller<unknown>,
    private readonly identity: ClusterIdentity,
    private readonly book: AddressBook,
  ) {}

  /** Call this when an address or attribute may have changed. If the configuration is wrong, corrects it. */
  look(delayMs = 0): void {
    if (this.isBusy || this.stopped.signal.aborted || this.corrections().length === 0) return;
    this.isBusy = true;
    this.cancelTimer = this.driver.clock.setTimer(delayMs, () => void this.record());
  }

  stop(): void {
    this.stopped.abort();
    this.cancelTimer?.();
  }

  private corrections(): readonly Member[] {
    return this.book.corrections(this.driver.core.configuration, this.identity.local());
  }

  private async record(): Promise<void> {
    const { driver, caller, book } = this;
    const { members, index: expectedIndex } = driver.core.configuration;
    const corrected = this.corrections();
    if (corrected.length === 0) {
      this.isBusy = false;
      return;
    }
    const changes = corrected.map(({ role: _, ...member }) => ({ type: 'add', member }) as const);
    try {
      const terms = caller.begin({ signal: this.stopped.signal });
      const change = { changes, expectedIndex };
      await caller.order({ type: 'change-membership', change, forward: true }, terms);
      for (const { id: peer, address } of corrected) {
        const before = members.find(({ id }) => id === peer)?.address;
        if (before === undefined || before === address) continue;
        driver.tell({ type: 'address-recorded', peer, before, address });
      }
      book.corrected(corrected);
    } catch {
      // There is no leader, or the membership was changed meanwhile. Tries again below if it is still necessary.
    }
    this.isBusy = false;
    this.look(retryMs);
  }
}
