import type { SnapshotTransfer, Progress } from '@quorate/contract';
import type { Reason } from '../../../history/cluster/reasons.js';
import type { Headline } from '../../../history/cluster/verdict.js';
import type { ActiveFault } from '../../../history/faults/active-faults.js';
import type { Way } from '../../../history/faults/ways.js';
import type { FaultSpan } from '../../../history/timeline/faults.js';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';

export type Cause = VerdictCause | ChangeCause | BehindCause | PendingCause | RefusedCause;

export type CampaignCause =
  | { kind: 'stalled'; node: string; ms: number }
  | { kind: 'split-vote'; candidates: readonly string[]; term: number }
  | { kind: 'terms-rising'; from: number; to: number; ms: number }
  | ({ kind: 'log-behind' } & Refusals)
  | ({ kind: 'leader-alive' } & Refusals);

interface Refusals {
  readonly candidate: string;
  readonly refusers: readonly string[];
  readonly term: number;
}

export type VerdictCause =
  | { kind: 'headline'; headline: Headline }
  | { kind: 'reason'; reason: Reason }
  | { kind: 'tolerates'; failures: number }
  | { kind: 'other-faults'; faults: number }
  | CampaignCause;

export type Trigger =
  | { kind: 'first' }
  | { kind: 'transfer' }
  | { kind: 'asked' }
  | { kind: 'process'; what: ProcessEvent['what']; how: string | null }
  | { kind: 'stepped-down'; reason: string }
  | { kind: 'cut-off'; faults: readonly FaultSpan[]; links: readonly Way[] }
  | { kind: 'loop-stall'; ms: number }
  | { kind: 'connection-closed' }
  | { kind: 'silence'; electionMs: readonly [number, number] | null };

/** `before` is the previous leader; null if there was none, or it is unknown. */
export type ChangeCause =
  | { kind: 'no-change' }
  | (Trigger & { winner: string; term: number; before: string | null });

export type BehindCause = { node: string } & (
  | { kind: 'unknown-node' }
  | { kind: 'not-behind' }
  | { kind: 'not-a-member' }
  | { kind: 'leader-missing' }
  | { kind: 'link-faults'; leader: string; faults: readonly ActiveFault[] }
  | { kind: 'not-connected'; leader: string; error: string }
  | { kind: 'snapshot'; leader: string; transfer: SnapshotTransfer | null }
  | { kind: 'conflict'; leader: string; next: number }
  | { kind: 'disk-refuses'; fault: 'full' | 'failed' | 'stalled' }
  | { kind: 'disk-slow'; unsynced: number; syncMs: number }
  | { kind: 'stalls'; ms: number }
  | { kind: 'just-started'; ms: number; missing: number }
  | { kind: 'applying'; unapplied: number }
  | { kind: 'catching-up'; leader: string; missing: number; inflight: number }
);

type EntryCause = { index: number } & (
  | { kind: 'not-in-log'; leader: string; last: number }
  | { kind: 'acknowledgements'; leader: string; have: number; quorum: number; missing: Progress[] }
  | { kind: 'leader-disk'; leader: string; durable: number }
  | { kind: 'older-term'; leader: string; term: number }
  | { kind: 'joint' }
  | { kind: 'apply-queue'; node: string; applied: number }
  /** Applied on these nodes, of so many that report. */
  | { kind: 'done'; applied: readonly string[]; heard: number }
);

export type PendingCause =
  | EntryCause
  | { kind: 'nothing-pending' }
  | { kind: 'no-leader-to-commit'; index: number | null };

/** Refusals that have an explanation, by the code of the error. */
export const refusals = [
  'change-in-progress',
  'no-leader',
  'not-leader',
  'not-bootstrapped',
  'already-bootstrapped',
  'transfer-in-progress',
  'transfer-failed',
  'configuration-changed',
  'address-in-use',
  'unknown-member',
  'last-voter',
  'peer-unreachable',
  'peer-mismatch',
  'cluster-mismatch',
  'removed',
  'older-member',
  'storage-fault',
  'overloaded',
  'deadline',
] as const;

export type Refusal = (typeof refusals)[number];

export type RefusedCause = { readonly node: string | null } & (
  | { kind: 'refused'; code: Refusal }
  /** The earlier change is not committed: lists the voters that have not acknowledged it. */
  | { kind: 'waits-for-change'; index: number; missing: readonly string[] }
);
