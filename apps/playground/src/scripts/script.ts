import type { Setup } from '../cluster/setup.js';
import type { ScriptedSimulation } from './scripted-simulation.js';
import type { StoredLogs } from './stored-logs.js';

/** Must depend only on what events change, never on the time itself: otherwise the speed would change the run. */
export type Condition = (cluster: ScriptedSimulation) => boolean;

/** An action, which takes no time, or a wait. */
export type Move =
  | { readonly act: (cluster: ScriptedSimulation) => void }
  | { readonly until: Condition; readonly speed: number };

export interface ScriptStep {
  readonly moves: readonly (Move | readonly Move[])[];
  /** After the last move, time stops at the first event at which this holds. */
  readonly goal: Condition;
}

/** What happens to a cluster, from one stop to the next. The first step prepares the cluster. */
export interface Script {
  readonly setup: Setup;
  /** What the disks contain at the start. By default they are empty. */
  readonly logs?: StoredLogs;
  readonly steps: readonly ScriptStep[];
}

export interface ScriptProgress {
  readonly step: number;
  /** `stopped`: at the goal of the step. `left`: the script no longer controls the cluster. */
  readonly state: 'playing' | 'stopped' | 'left';
}

/** Shares of real time: one for following messages, and one for watching timers. */
export const scriptSpeeds = { slow: 1 / 50, fast: 1 / 5 } as const;
