import type { FailedEntry } from '../errors.js';

/** What to do with a command that the state machine cannot apply. All members need the same values. */
export interface FailureOptions {
  /**
   * What the node does when `apply` throws something other than a `RefusedCommandError`:
   *
   * - `stop`: it stops, because its state can no longer be trusted. After a restart it stops at the same command.
   * - `reject`: it continues, with the error as the command's result. The caller's `propose` rejects with
   *   `command-failed`. Changes that `apply` made before it threw are kept, so it must throw at the same point on all
   *   members. Deprecated, because an error of one machine makes the states differ: throw `RefusedCommandError`.
   *
   * A system error, which has `errno` or `syscall`, and a `CannotApplyError` always stop the node. Default `stop`.
   */
  readonly failedCommands?: 'stop' | 'reject';
  /**
   * Log entries whose commands are not applied, so that a cluster can continue after a command that stops every node.
   * No member may have applied them already. Their callers get `command-failed`. Default none.
   */
  readonly skipCommands?: readonly FailedEntry[];
}
