import type { Proposed } from '../proposed.js';
import type { CommandFailure } from './command-failure.js';

/** Why the session table rejected an entry (thesis §6.3). The entry changed nothing. */
export type SessionRefusal =
  | 'session-expired'
  | 'session-sequence'
  | 'key-reused'
  /** The limit of sessions, or of stored results for one session, is reached. */
  | 'overloaded'
  /** The entry's bytes are invalid. No correct node proposes such an entry. */
  | 'malformed';

/**
 * The outcome of a committed entry: index, term and result of the command, or the reason for a rejection. For a
 * command that was sent again, index and result are those of its first attempt.
 */
export type Applied<Result> =
  | Proposed<Result | CommandFailure | AppliedList | undefined>
  | SessionRefusal;

/** The result of an entry with a `CommandList`. */
export class AppliedList {
  constructor(readonly outcomes: readonly Applied<unknown>[]) {}
}
