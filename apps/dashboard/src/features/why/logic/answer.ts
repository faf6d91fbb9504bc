import type { Progress } from '@quorate/contract';
import type { Link } from '../../../history/cluster/observation.js';
import type { ActiveFault } from '../../../history/faults/active-faults.js';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';
import type { BehindCause } from './behind.js';
import type { ChangeCause } from './change.js';
import type { VerdictCause } from './verdict.js';
import type { PendingCause } from './pending.js';
import type { Question } from '../question.js';
import type { RefusedCause } from './refused.js';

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
export type Cause = VerdictCause | ChangeCause | BehindCause | PendingCause | RefusedCause;

export interface Answer<C = Cause> {
  readonly cause: C;
  readonly proofs: readonly Proof[];
  /** Ids of actions that help. */
  readonly remedies: readonly string[];
  /** The next question; null if there is none. */
  readonly next: Question | null;
}

/** A rule: what it finds, or nothing. */
export type Rule<C> = () => Answer<C> | null;

export function answer<C>(
  cause: C,
  { proofs = [], remedies = [], next = null }: Partial<Omit<Answer, 'cause'>> = {},
): Answer<C> {
  return { cause, proofs, remedies, next };
}
