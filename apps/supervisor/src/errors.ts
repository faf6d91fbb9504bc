import type { ErrorBody } from '@quorate/contract';

export type SupervisorErrorCode =
  | 'usage'
  | 'data-directory'
  | 'already-running'
  | 'port-in-use'
  | 'formation-failed'
  | 'invalid-argument'
  | 'not-found'
  | 'conflict'
  | 'limit-reached'
  | 'shutting-down'
  | 'node-exited'
  | 'node-timeout';

/** An expected error. Its message says what happened and what to do. */
export class SupervisorError extends Error {
  override readonly name = 'SupervisorError';

  /** @param details by default, nothing was changed and a retry does not help */
  constructor(
    readonly code: SupervisorErrorCode,
    message: string,
    readonly details: Partial<Pick<ErrorBody, 'outcome' | 'retryable'>> = {},
  ) {
    super(message);
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
