import { QuorateError } from '../error.js';
import { Deadline } from '../time/deadline.js';

export interface Download {
  readonly headers: Headers;
  /** Read it to its end, or cancel it. It fails with a `QuorateError` unless all bytes arrive. */
  readonly body: ReadableStream<Uint8Array>;
}

/**
 * The body of a response. Each wait for more bytes has a time limit. Time in which the reader asks for nothing does
 * not count.
 */
export function wholeBody(
  url: string,
  { headers, body }: Response,
  silenceMs: number,
  signal: AbortSignal | undefined,
  outcome: QuorateError['outcome'],
): ReadableStream<Uint8Array> {
  const reader: ReadableStreamDefaultReader<Uint8Array> = (
    body ?? new Blob([]).stream()
  ).getReader();
  // The length of a compressed body says nothing about the bytes that `fetch` delivers.
  const sent = headers.has('content-encoding') ? 0 : headers.get('content-length');
  const expected = Number(headers.get('quorate-bytes') ?? sent);
  let received = 0;

  const failure = (code: string, what: string, cause?: unknown) => {
    const share = expected > 0 ? `${received} of ${expected}` : received;
    const message = `The download from ${url} ${what} after ${share} bytes.`;
    return new QuorateError(code, message, { outcome, retryable: code !== 'aborted', url, cause });
  };

  return new ReadableStream({
    async pull(stream) {
      const stop = (error: QuorateError) => {
        stream.error(error);
        reader.cancel().catch(() => undefined);
      };
      const abort = () => stop(failure('aborted', 'was aborted', signal?.reason));
      const silent = () => stop(failure('timeout', `was silent for ${silenceMs} ms`));
      if (signal?.aborted === true) abort();
      const silence = new Deadline(silenceMs, silent);
      signal?.addEventListener('abort', abort);
      try {
        const { done, value } = await reader.read();
        received += value?.length ?? 0;
        if (!done) stream.enqueue(value);
        else if (received >= expected) stream.close();
        else stop(failure('incomplete', 'ended early'));
      } catch (cause) {
        stop(failure('incomplete', 'ended early', cause));
      } finally {
        silence.stop();
        signal?.removeEventListener('abort', abort);
      }
    },
    cancel: (reason) => reader.cancel(reason),
  });
}
