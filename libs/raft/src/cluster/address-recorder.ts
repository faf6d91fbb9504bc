import type { Member, PlacedConfiguration } from '../core/configuration.js';
import type { LocalIdentity } from '../transport/hello-parts.js';
import type { Caller } from '../node/calls/caller.js';
import type { RunnerEvent } from '../node/event.js';
import type { SteadyClock } from '../node/options.js';
import type { AddressBook } from './address-book.js';

/** Time between two attempts, in milliseconds. Meanwhile a leader may be elected, or another member may do the work. */
const retryMs = 1000;

export interface AddressRecorderPorts {
  readonly caller: Pick<Caller<never>, 'begin' | 'order'>;
  readonly clock: SteadyClock;
  readonly book: Pick<AddressBook, 'corrections' | 'corrected'>;
  configuration(): PlacedConfiguration;
  identity(): LocalIdentity;
  event(event: RunnerEvent): void;
}

/** Asks the leader to record the current addresses and attributes of members in the configuration. */
export class AddressRecorder {
  private readonly stopped = new AbortController();
  private cancelTimer: (() => void) | null = null;
  private isBusy = false;

  constructor(private readonly ports: AddressRecorderPorts) {}

  /** Call this when an address or attribute may have changed. If the configuration is wrong, corrects it. */
  look(delayMs = 0): void {
    if (this.isBusy || this.stopped.signal.aborted || this.corrections().length === 0) return;
    this.isBusy = true;
    this.cancelTimer = this.ports.clock.setTimer(delayMs, () => void this.record());
  }

  stop(): void {
    this.stopped.abort();
    this.cancelTimer?.();
  }

  private corrections(): readonly Member[] {
    const { ports } = this;
    return ports.book.corrections(ports.configuration(), ports.identity());
  }

  private async record(): Promise<void> {
    const { ports } = this;
    const { members, index: expectedIndex } = ports.configuration();
    const corrected = this.corrections();
    if (corrected.length === 0) {
      this.isBusy = false;
      return;
    }
    const changes = corrected.map(({ role: _, ...member }) => ({ type: 'add', member }) as const);
    try {
      const terms = ports.caller.begin({ signal: this.stopped.signal });
      const change = { changes, expectedIndex };
      await ports.caller.order({ type: 'change-membership', change, forward: true }, terms);
      for (const { id: peer, address } of corrected) {
        const before = members.find(({ id }) => id === peer)?.address;
        if (before === undefined || before === address) continue;
        ports.event({ type: 'address-recorded', peer, before, address });
      }
      ports.book.corrected(corrected);
    } catch {
      // There is no leader, or the membership was changed meanwhile. Tries again below if it is still necessary.
    }
    this.isBusy = false;
    this.look(retryMs);
  }
}
