import type { RaftError } from '../../errors.js';
import type { Proposed } from '../proposed.js';

/** The feature with which one entry can hold several commands. */
export const listsFeature = 'command-lists';

/**
 * Commands that share a log entry. They are applied in their order, and each command has its own result. A session identifies each
 * command by its `sequence`, so the command is applied once even if it is sent again alone, or in another list.
 */
export interface CommandList {
  /** 0 for commands without a session. */
  readonly session: number;
  /** See `ProposeOptions.session`. Without a session, this number and those of the commands are 0. */
  readonly acknowledgedBelow: number;
  readonly commands: readonly { readonly sequence: number; readonly data: Uint8Array }[];
}

/** For each command of a list, what `propose` would have resolved or rejected with. */
export type ListOutcomes<Result> = readonly (Proposed<Result> | RaftError)[];
