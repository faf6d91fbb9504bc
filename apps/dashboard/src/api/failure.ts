import { QuorateError } from '@quorate/client';

export const noMemberUp = (): QuorateError =>
  new QuorateError('no-member-up', 'No member is up.', { retryable: true });

export const noAddress = (node: string): QuorateError =>
  new QuorateError('no-address', `This page does not know the address of ${node}.`, {
    retryable: true,
  });

/** The kind of request. The outcome is shown only for changes. */
export type RequestKind = 'read' | 'change';

/** An error that the page shows, and the kind of request that has failed. `t.failure.explain` describes it. */
export type Problem = QuorateError & { readonly asked: RequestKind };

/** An error that comes from this page, and not from a request, gets the code `page`. */
export function problemOf(error: unknown, asked: RequestKind): Problem {
  if (error instanceof QuorateError) return Object.assign(error, { asked });
  const message = error instanceof Error ? error.message : String(error);
  return problemOf(new QuorateError('page', message, { outcome: 'unknown', cause: error }), asked);
}

/** Handles the failures with one code, and passes on all others. */
export function onCode<T>(code: string, instead: () => T) {
  return (error: unknown): T => {
    if (error instanceof QuorateError && error.code === code) return instead();
    throw error;
  };
}
