import type { CoreOptions, RaftCore } from '@quorate/raft/internals';
import { commitFaults } from './committing.js';
import { readFaults } from './reading.js';
import { votingFaults } from './voting.js';

/** Faults whose effect the playground shows with a few partitions and writes. */
const names = [
  'forgets-its-vote',
  'counts-older-terms',
  'votes-for-any-log',
  'takes-refusals-for-votes',
  'leads-on-in-a-later-term',
  'spreads-its-whole-commit',
  'reads-without-proof',
];

export interface CoreFault {
  readonly name: string;
  /** The wrong behaviour. */
  readonly what: string;
  readonly createCore: (options: CoreOptions) => RaftCore;
}

export const coreFaults: readonly CoreFault[] = [
  ...votingFaults,
  ...commitFaults,
  ...readFaults,
].flatMap(({ name, what, product }) =>
  names.includes(name) && product?.core ? [{ name, what, createCore: product.core }] : [],
);
