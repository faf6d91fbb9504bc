import type { Progress } from '@quorate/contract';
import type { Link } from '../../../history/cluster/observation.js';
import type { ActiveFault } from '../../../history/faults/active-faults.js';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';
import type { Cause } from './cause.js';
import type { Question } from '../question.js';

/** Evidence for an answer, with source and time. */
export type Proof = { readonly node: string; readonly t: number } & (
  | { readonly kind: 'event'; readonly text: string }
  /** A process event. */
  | { readonly kind: 'process'; readonly what: ProcessEvent['what']; readonly how: string | null }
  | { readonly kind: 'link'; readonly link: Link; readonly problem: string | null }
  | {
      readonly kind: 'fault';
      readonly fault: Pick<ActiveFault, 'key' | 'owner' | 'effect' | 'ways'>;
    }
  /** The leader's report about a follower. */
  | { readonly kind: 'progress'; readonly progress: Progress }
);

/** One cause, with evidence and remedies. */
export interface Explanation {
  readonly cause: Cause;
  readonly proofs: readonly Proof[];
  /** Ids of actions that help. */
  readonly remedies: readonly string[];
  /** The next question; null if there is none. */
  readonly next: Question | null;
}

export function answer(
  cause: Cause,
  support: Partial<Omit<Explanation, 'cause'>> = {},
): Explanation {
  return { cause, proofs: [], remedies: [], next: null, ...support };
}
