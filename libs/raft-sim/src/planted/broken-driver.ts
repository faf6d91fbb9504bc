import type { LogIndex, Outcome, Term } from '@quorate/raft';
import { Driver, type DriverParts, type Outbound } from '@quorate/raft/internals';
import type { Product } from '../product.js';
import type { Observation } from '../world/ledger.js';

/** Members of a driver that planted faults change. Most are private. */
export interface Inside {
  persistFailed(write: number, error: unknown): void;
  readonly applier: { resumeAt(index: LogIndex): void };
  readonly clusterClock: { intervalMs(): number };
  readonly outbox: { hold(outbound: Outbound): void; release(write: number): void };
  readonly writer: { whenDurable(act: () => void): void };
  readonly calls: {
    readonly reads: { serveFrom(index: LogIndex, reads: readonly unknown[]): void };
    readonly proposals: { sendAgain(proposal: unknown, outcome: Outcome): void };
    readonly placed: { settle(write: unknown, term: Term, applied: { term: Term }): void };
  };
}

type Parts = DriverParts<Observation>;

/** The product with a changed driver. */
export function withDriver(breakIt: (inside: Inside, parts: Parts) => void): Partial<Product> {
  return {
    driver: (parts) => {
      const driver = new Driver(parts);
      breakIt(driver as unknown as Inside, parts);
      return driver;
    },
  };
}

/** The product with other parts in its driver. */
export function withParts(broken: (parts: Parts) => Partial<Parts>): Partial<Product> {
  return {
    driver: (parts) => new Driver({ ...parts, ...broken(parts) }),
  };
}
