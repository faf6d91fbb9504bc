import type {
  InitialMember,
  LogIndex,
  LogStore,
  Message,
  NodeId,
  Outcome,
  Term,
} from '@quorate/raft';
import type { AddressBook, Outbound, Replica, Reply } from '@quorate/raft/internals';
import type { Product } from '../product.js';

/** Members of a node that planted faults change. Most are private. */
export interface Inside {
  readonly clock: { setTimer(delayMs: number, fire: () => void): void };
  readonly replica: Replica<unknown>;
  readonly peers: { readonly book: AddressBook; send(to: NodeId, message: Message): void };
  readonly snapshotOptions: { readonly machine: { snapshot(): Iterable<Uint8Array> } };
  readonly founder: {
    readonly list: readonly InitialMember[];
    readonly waitMs: number;
    readonly claims: { readonly otherCluster: string | null };
    readonly peers: { probe(address: string): Promise<Reply> };
  };
  readonly featureSwitch: { membersWithout(name: string): readonly NodeId[]; look(): void };
  readonly driver: {
    persistFailed(write: number, error: unknown): void;
    readonly applier: { resumeAt(index: LogIndex): void };
    readonly clusterClock: { intervalMs(): number };
    readonly outbox: { hold(outbound: Outbound): void; release(write: number): void };
    readonly writer: { readonly log: LogStore; whenDurable(): Promise<boolean> };
    readonly calls: {
      readonly reads: { serveFrom(index: LogIndex, reads: readonly unknown[]): void };
      readonly proposals: { sendAgain(proposal: unknown, outcome: Outcome): void };
      readonly placed: { settle(write: unknown, term: Term, applied: { term: Term }): void };
    };
  };
}

/** The product with a change in each node. */
export function withNode(breakIt: (inside: Inside) => void): Partial<Product> {
  return { change: (parts) => breakIt(parts as unknown as Inside) };
}

/** The product with a changed driver. */
export function withDriver(breakIt: (driver: Inside['driver']) => void): Partial<Product> {
  return withNode(({ driver }) => breakIt(driver));
}

type Apply = Inside['replica']['apply'];

/** The product with another way to apply entries. @param broken is called once for each process */
export function withApply(broken: (apply: Apply, inside: Inside) => Apply): Partial<Product> {
  return withNode((inside) => {
    const { replica } = inside;
    replica.apply = broken(replica.apply.bind(replica), inside);
  });
}
