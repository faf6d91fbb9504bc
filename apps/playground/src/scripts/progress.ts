export interface ScriptProgress {
  readonly step: number;
  /** `stopped`: at the goal of the step. `left`: the script no longer controls the cluster. */
  readonly state: 'playing' | 'stopped' | 'left';
}

/** Shares of real time: one for following messages, and one for watching timers. */
export const scriptSpeeds = { slow: 1 / 50, fast: 1 / 5 } as const;
