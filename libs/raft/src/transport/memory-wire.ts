import { realTime } from '../platform.js';

/** The most messages in flight in the whole network. Further ones are lost. */
const MAX_IN_FLIGHT = 65_536;

/** The network between memory transports: who listens where, which links are cut, and messages in flight. */
export class MemoryWire<Transport> {
  private readonly listening = new Map<string, Transport>();
  private readonly cuts = new Map<string, Set<string>>();
  private inFlight: (() => void)[] = [];

  /** @returns false if another transport listens at that address */
  attach(address: string, transport: Transport): boolean {
    if (this.listening.has(address)) return false;
    this.listening.set(address, transport);
    return true;
  }

  detach(address: string): void {
    this.listening.delete(address);
  }

  /** The transport that answers at `to` when `from` dials; null if there is none or the link is cut. */
  find(from: string, to: string): Transport | null {
    return this.isCut(from, to) ? null : (this.listening.get(to) ?? null);
  }

  cut(one: string, other: string): void {
    for (const [from, to] of [
      [one, other],
      [other, one],
    ] as const) {
      this.cuts.set(from, (this.cuts.get(from) ?? new Set()).add(to));
    }
  }

  heal(): void {
    this.cuts.clear();
  }

  /** Delivers in a later iteration of the event loop, unless the link is cut by then. */
  carry(from: string, to: string, deliver: () => void): void {
    if (this.inFlight.length >= MAX_IN_FLIGHT) return;
    this.later(() => {
      if (!this.isCut(from, to)) deliver();
    });
  }

  /** Runs `task` in a later iteration of the event loop, after everything that is already in flight. */
  later(task: () => void): void {
    if (this.inFlight.push(task) > 1) return;
    realTime.soon(() => {
      const arrived = this.inFlight;
      this.inFlight = [];
      for (const arrive of arrived) arrive();
    });
  }

  private isCut(from: string, to: string): boolean {
    return this.cuts.get(from)?.has(to) ?? false;
  }
}
