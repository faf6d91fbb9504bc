// What the worker tells the page about a run of the lab.

import type { MessageInFlight } from '@quorate/dashboard/embedding';
import type { Call } from '../checker/calls.js';
import type { Damage } from '../checker/damage.js';

export interface DeletedEntry {
  readonly node: string;
  readonly index: number;
  readonly term: number;
  /** null for a no-op. */
  readonly value: string | null;
}

/** The start of a run, or the moment after one of its moves. */
export interface RunStep {
  /** The time at which the dashboard's history has this moment. */
  readonly at: number;
  readonly story: string;
  /** The messages that wait, oldest first. */
  readonly waiting: readonly MessageInFlight[];
  /** `position` counts the calls of the whole run. */
  readonly calls: readonly (Call & { readonly position: number; readonly isHarmful: boolean })[];
  /** The entries that a log held earlier in the run, and lacks now. */
  readonly deleted: readonly DeletedEntry[];
}

export interface PlayedRun {
  readonly steps: readonly RunStep[];
  /** What the replay has found after the last step. */
  readonly damage: Damage | null;
}

export type Playback = PlayedRun | 'unplayable';
