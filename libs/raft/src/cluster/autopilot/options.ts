/** When a leader removes dead servers automatically. */
export interface AutopilotOptions {
  /**
   * A server is dead if its leader has received nothing from it for this time, in milliseconds. At least the
   * longest election timeout.
   */
  readonly removeDeadAfterMs: number;
  /**
   * The minimum number of voters. Default: the majority of the largest number of voters that the cluster has had
   * under its current leader, and at least 3.
   */
  readonly minVoters?: number;
  /** Time between a committed change of the configuration and the next removal, in milliseconds. Default 10,000. */
  readonly stabilizationMs?: number;
  /** Time between two checks, in milliseconds. Default 1000. */
  readonly intervalMs?: number;
  /** Remove nothing, only report the event `autopilot-would-remove`. Default false. */
  readonly dryRun?: boolean;
}

export const defaultAutopilot = { stabilizationMs: 10_000, intervalMs: 1000, dryRun: false };

/** The options with their defaults. `minVoters` is null if it follows from the cluster's size. */
export interface AutopilotRules extends Required<Omit<AutopilotOptions, 'minVoters'>> {
  readonly minVoters: number | null;
}
