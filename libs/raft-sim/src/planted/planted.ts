import type {
  InitialMember,
  LogIndex,
  LogStore,
  Message,
  NodeId,
  Outcome,
  Term,
} from '@quorate/raft';
import {
  type AddressBook,
  type CoreOptions,
  type Effects,
  type Input,
  type Outbound,
  RaftCore,
  type RaftState,
  reachedByMajority,
  type Replica,
  type Reply,
} from '@quorate/raft/internals';
import type { RuleName } from '../oracles/rules.js';
import type { SystemUnderTest } from '../system-under-test.js';
import type { SimStore } from '../store/sim-store.js';
import type { RunConfig } from '../run-config.js';

/**
 * A known bug that the simulator must find. It replaces a part of the product, whose own code does not
 * change.
 */
export interface Planted {
  readonly name: string;
  /** The wrong behaviour. */
  readonly what: string;
  /** The broken parts of the library. Default none. */
  readonly product?: Partial<SystemUnderTest>;
  /** The key-value store that the nodes run. Default none. */
  readonly store?: typeof SimStore;
  /** The first rule that a run breaks must be in this list. */
  readonly breaks: readonly RuleName[];
  /** Conditions in which the bug has an effect sooner than in random conditions. */
  readonly weather?: Partial<RunConfig>;
  /** The number of nodes with which the bug is found soonest. Default 3. */
  readonly nodes?: number;
}

/** An input without an effect. */
export const nothing: Input = { type: 'persisted', write: 0 };

/** An assertion would stop a broken node before the simulator or the playground sees the damage. */
function coreWithoutAssertions(options: CoreOptions): RaftCore {
  const core = new RaftCore(options);
  (core['state'] as RaftState).assert = () => undefined;
  return core;
}

/** The product with a core that starts from other options. */
export function withOptions(
  change: (options: CoreOptions) => CoreOptions,
): Partial<SystemUnderTest> {
  return { core: (options) => coreWithoutAssertions(change(options)) };
}

/** The product with a change in each new core. `raft` is the private state of the core. */
export function withCore(
  breakIt: (raft: RaftState, core: RaftCore) => void,
): Partial<SystemUnderTest> {
  return {
    core: (options) => {
      const core = coreWithoutAssertions(options);
      breakIt(core['state'] as RaftState, core);
      return core;
    },
  };
}

type Step = (input: Input) => Effects;

/** The product with another step. @param broken is called once for each core, and gets the correct step */
export function withStep(broken: (step: Step, raft: RaftState) => Step): Partial<SystemUnderTest> {
  return withCore((raft, core) => {
    const step = core.step.bind(core);
    let time = { now: 0, wall: 0 };
    const brokenStep = broken((input) => step(time.now, input, time.wall), raft);
    core.step = (now, input, wall = now) => {
      time = { now, wall };
      return brokenStep(input);
    };
  });
}

/** The product with a core that changes its state before each step. */
export function beforeStep(act: (raft: RaftState, input: Input) => void): Partial<SystemUnderTest> {
  return withStep((step, raft) => (input) => {
    act(raft, input);
    return step(input);
  });
}

/** The product with a core that changes each input. */
export function withInput(
  change: (input: Input, raft: RaftState) => Input,
): Partial<SystemUnderTest> {
  return withStep((step, raft) => (input) => step(change(input, raft)));
}

/** Changes each message of a step. */
export function changeMessages(effects: Effects, change: (sent: Outbound) => Outbound): Effects {
  effects.messages = effects.messages.map(change);
  return effects;
}

/** The highest index that a majority of the given peers has, including the leader's own disk. */
export function reached({ leadership, disk }: RaftState, counts: (id: string) => boolean): number {
  const peers = [...(leadership?.progress.values() ?? [])].filter(({ id }) => counts(id));
  return leadership === null
    ? 0
    : reachedByMajority([disk.durableIndex, ...peers.map((p) => p.match)]);
}

/** Commits up to `reached`, if that entry is of the leader's term. */
export function commitByCounting(raft: RaftState, counts: (id: string) => boolean): void {
  const index = reached(raft, counts);
  if (raft.log.termAt(index) === raft.term) raft.commitTo(index);
}

/** Members of a node that planted faults change. Most are private. */
export interface PrivateNodeParts {
  readonly clock: { setTimer(delayMs: number, fire: () => void): void };
  readonly replica: Replica<unknown>;
  readonly peers: { readonly book: AddressBook; send(to: NodeId, message: Message): void };
  readonly snapshotOptions: { readonly machine: { snapshot(): Iterable<Uint8Array> } };
  readonly bootstrapper: {
    readonly list: readonly InitialMember[];
    readonly waitMs: number;
    readonly claims: { readonly otherCluster: string | null };
    readonly peers: { probe(address: string): Promise<Reply> };
  };
  readonly claims: { rejectedBy(): void; isMissing(): boolean; isItself(): boolean };
  readonly takeover: { wait(): void };
  readonly featureSwitch: { membersWithout(name: string): readonly NodeId[]; look(): void };
  readonly driver: {
    needsLink(): boolean;
    step(input: Input): void;
    readonly applier: { resumeAt(index: LogIndex): void; freeze(): void };
    readonly clusterClock: { intervalMs(): number };
    readonly outbox: { hold(outbound: Outbound): void; release(write: number): void };
    readonly writer: { readonly log: LogStore; whenDurable(): Promise<boolean> };
    readonly calls: {
      readonly reads: { serveFrom(index: LogIndex, reads: readonly unknown[]): void };
      readonly proposals: { sendAgain(proposal: unknown, outcome: Outcome): void };
      readonly appended: { find(proposal: unknown): unknown };
      readonly pendingProposals: {
        settle(write: unknown, term: Term, applied: { term: Term }): void;
      };
    };
  };
}

/** The product with a change in each node. */
export function withNode(breakIt: (parts: PrivateNodeParts) => void): Partial<SystemUnderTest> {
  return { change: (parts) => breakIt(parts as unknown as PrivateNodeParts) };
}

/** The product with a changed driver. */
export function withDriver(
  breakIt: (driver: PrivateNodeParts['driver']) => void,
): Partial<SystemUnderTest> {
  return withNode(({ driver }) => breakIt(driver));
}

type Apply = PrivateNodeParts['replica']['apply'];

/** The product with another way to apply entries. @param broken is called once for each process */
export function withApply(
  broken: (apply: Apply, parts: PrivateNodeParts) => Apply,
): Partial<SystemUnderTest> {
  return withNode((parts) => {
    const { replica } = parts;
    replica.apply = broken(replica.apply.bind(replica), parts);
  });
}
