import type { FaultEffect, StoreEffect } from '@quorate/contract';
import type { Way } from '../../../history/faults/ways.js';
import type { MemberChanges } from '../../../history/timeline/memberships.js';
import type { ProcessEvent } from '../../../history/timeline/process-events.js';
import type { Topic } from '../topics.js';

/** The first and the last index of some entries. */
export interface Entries {
  from: number;
  to: number;
}

/** What a node did, or what happened to it. The words have a sentence for each kind. */
export type EventContent = Readonly<
  | { kind: 'process'; what: ProcessEvent['what']; how: string | null }
  | { kind: 'fault'; effect: FaultEffect; owner: string | null }
  | { kind: 'healed' }
  | { kind: 'disconnected' }
  | { kind: 'reconnected' }
  | { kind: 'timeout'; leader: string | null; cause: string | null; preVote: boolean }
  | { kind: 'campaign'; term: number; afterPreVote: boolean }
  | { kind: 'vote'; candidate: string; term: number; refusal: string | null }
  | { kind: 'won'; term: number; votes: number }
  | { kind: 'not-elected' }
  | { kind: 'handover'; peer: string }
  | { kind: 'stepped-down'; reason: string }
  | { kind: 'follows'; leader: string }
  | ({ kind: 'appended' } & Entries)
  | ({ kind: 'stored' } & Entries)
  | ({ kind: 'caught-up' } & Entries)
  | ({ kind: 'truncated' } & Entries)
  | ({ kind: 'committed'; joint: boolean } & Entries)
  | { kind: 'effect'; effect: StoreEffect }
  | ({ kind: 'members'; joint: boolean } & MemberChanges)
  | { kind: 'joint-ended' }
  | { kind: 'snapshot-taken' }
  | { kind: 'snapshot-sending'; peer: string }
  | { kind: 'snapshot-installed'; index: number }
  | { kind: 'gap'; missing: number }
  /** Any other event, in the words of the node's own log. */
  | { kind: 'logged'; text: string; isDetail: boolean }
>;

export interface FeedEvent {
  readonly key: string;
  readonly t: number;
  readonly node: string;
  readonly topic: Topic | null;
  readonly content: EventContent;
  /** The links that a fault affects. */
  readonly links?: readonly Way[];
  /** For a failure: when it was over; Infinity while it lasts. */
  readonly lastsUntil?: number;
}
