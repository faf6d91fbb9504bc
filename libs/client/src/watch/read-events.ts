import { type Cursor, parseCursor, WatchEvent, watchProgressMs } from '@quorate/contract';
import { createParser, type EventSourceMessage } from 'eventsource-parser';
import { QuorateError } from '../error.js';
import { type Endpoint, parsed } from '../http/endpoint.js';

/** A stream is lost when it has been silent for this many intervals of progress. */
const silentIntervals = 2;
/** Half of the longest string of V8. */
const maxEventLength = 2 ** 28;
/** A later version of a node may send others, too. */
const knownEvents = new Set(['reset', 'change', 'progress', 'end']);

export interface Received {
  readonly event: Exclude<WatchEvent, { type: 'end' }>;
  readonly cursor: Cursor;
  /** The length of the event's JSON. */
  readonly length: number;
}

/** Passes on each complete event. Always rejects, with a `QuorateError` that says why the stream has ended. */
export async function readEvents(
  node: Endpoint,
  body: ReadableStream<Uint8Array>,
  signal: AbortSignal,
  receive: (received: Received) => void,
): Promise<never> {
  const parser = eventParser(node, receive);
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const reader = body.getReader();
  const cancel = () => void reader.cancel().catch(() => undefined);
  let silence = 0;
  const timer = setInterval(() => {
    if (++silence > silentIntervals) cancel();
  }, watchProgressMs);
  signal.addEventListener('abort', cancel);
  try {
    while (!signal.aborted) {
      const { done, value } = await node.receive(reader.read());
      if (done) break;
      silence = 0;
      // Decoding is faster without `stream`, which only a chunk that may end inside a character needs.
      parser.feed(decoder.decode(value, { stream: (value.at(-1) ?? 0x80) >= 0x80 }));
    }
  } finally {
    clearInterval(timer);
    signal.removeEventListener('abort', cancel);
    cancel();
  }
  const { url } = node;
  const [code, what] =
    silence > silentIntervals ? ['timeout', 'is silent'] : ['incomplete', 'has ended'];
  throw new QuorateError(code, `The stream from ${url} ${what}.`, { retryable: true, url });
}

function eventParser(node: Endpoint, receive: (received: Received) => void) {
  return createParser({
    maxBufferSize: maxEventLength,
    onEvent(message) {
      if (knownEvents.has(message.event ?? '')) receive(checked(node, message));
    },
    onError({ type }) {
      if (type !== 'max-buffer-size-exceeded') return;
      const message = 'The watched keys take more than 256 MiB of JSON. Watch longer prefixes.';
      throw new QuorateError('answer-too-large', message, { about: 'call', url: node.url });
    },
  });
}

function checked(node: Endpoint, { data, id = '' }: EventSourceMessage): Received {
  const event = WatchEvent.safeParse(parsed(data)).data;
  if (event?.type === 'end') throw node.refusal({ status: 200, error: event.error });
  const cursor = parseCursor(id);
  if (event === undefined || cursor === null) throw node.notANode(200);
  return { event, cursor, length: data.length };
}
