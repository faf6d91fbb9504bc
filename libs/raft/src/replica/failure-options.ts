import type { FailedEntry } from '../errors.js';

/** What to do with a command that the state machine cannot apply. All members need the same values. */
export interface FailureOptions {
  /**
   * Log entries whose commands are not applied, so that a cluster can continue after a command that stops every node.
   * No member may have applied them already. Their callers get `command-failed`. Default none.
   */
  readonly skipCommands?: readonly FailedEntry[];
}
