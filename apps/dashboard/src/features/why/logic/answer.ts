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

export type Cause = VerdictCause | ChangeCause | BehindCause | PendingCause | RefusedCause;

/** One cause, with evidence and remedies. */
export interface Answer {
  readonly cause: Cause;
  readonly proofs: readonly Proof[];
  /** Ids of actions that help. */
  readonly remedies: readonly string[];
  /** The next question; null if there is none. */
  readonly next: Question | null;
}

export function answer(cause: Cause, support: Partial<Omit<Answer, 'cause'>> = {}): Answer {
  return { cause, proofs: [], remedies: [], next: null, ...support };
}
