import { QuorateError } from '@quorate/client';
import { hasCode } from '@quorate/client/internals';

export type Report = (error: unknown) => void;

/** An outage fails many calls, so each code is reported once in this time. */
const repeatMs = 30_000;

/** Wraps `onError`. The returned function never throws, whatever `onError` does. */
export function reporter(onError: (error: unknown) => unknown): Report {
  const reportedAt = new Map<string, number>();
  return (error) => {
    if (hasCode(error, 'aborted')) return;
    if (error instanceof QuorateError) {
      if (performance.now() < (reportedAt.get(error.code) ?? -Infinity) + repeatMs) return;
      reportedAt.set(error.code, performance.now());
    }
    // `onError` runs later, because it may emit an event while the caller is still handling a message.
    Promise.resolve(error)
      .then(onError)
      .catch((thrown: unknown) =>
        console.warn('onError of the adapter for socket.io threw:', thrown),
      );
  };
}
