import { QuorateError } from '@quorate/client';
import { hasCode } from '@quorate/client/internals';

export type Report = (error: unknown) => void;

/** An outage fails many calls, so each code is reported once in this time. */
const repeatMs = 30_000;

/** The result never throws, whatever `onError` does. */
export function reporter(onError: (error: unknown) => unknown): Report {
  const reportedAt = new Map<string, number>();
  return (error) => {
    if (hasCode(error, 'aborted')) return;
    if (error instanceof QuorateError) {
      if (performance.now() < (reportedAt.get(error.code) ?? -Infinity) + repeatMs) return;
      reportedAt.set(error.code, performance.now());
    }
    // Not at once, because `onError` may emit, and the caller may be in the middle of a message.
    Promise.resolve(error)
      .then(onError)
      .catch((thrown: unknown) =>
        console.warn('onError of the adapter for socket.io threw:', thrown),
      );
  };
}
