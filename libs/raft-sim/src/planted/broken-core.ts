import {
  type CoreOptions,
  type Effects,
  type Input,
  type Outbound,
  RaftCore,
  type RaftState,
  reachedByMajority,
} from '@quorate/raft/internals';
import type { Product } from '../product.js';

/** An input without an effect. */
export const nothing: Input = { type: 'persisted', write: 0 };

/** The product with a core that starts from other options. */
export function withOptions(change: (options: CoreOptions) => CoreOptions): Partial<Product> {
  return { core: (options) => new RaftCore(change(options)) };
}

/** The product with a change in each new core. `raft` is the private state of the core. */
export function withCore(breakIt: (raft: RaftState, core: RaftCore) => void): Partial<Product> {
  return {
    core: (options) => {
      const core = new RaftCore(options);
      breakIt((core as unknown as { readonly state: RaftState }).state, core);
      return core;
    },
  };
}

type Step = (input: Input) => Effects;

/** The product with another step. @param broken is called once for each core, and gets the correct step */
export function withStep(broken: (step: Step, raft: RaftState) => Step): Partial<Product> {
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
export function beforeStep(act: (raft: RaftState, input: Input) => void): Partial<Product> {
  return withStep((step, raft) => (input) => {
    act(raft, input);
    return step(input);
  });
}

/** The product with a core that changes each input. */
export function withInput(change: (input: Input, raft: RaftState) => Input): Partial<Product> {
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
