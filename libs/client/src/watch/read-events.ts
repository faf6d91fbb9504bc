import { type Cursor, parseCursor, WatchEvent, watchProgressHeader } from '@quorate/contract';
import { createParser, type EventSourceMessage } from 'eventsource-parser';
import { QuorateError } from '../error.js';
import { type Endpoint, parsed } from '../http/endpoint.js';
import type { KnownNode } from '../routing/known-node.js';

/** Silence is counted in checks and not by the clock, so that a blocked client does not blame the node. */
const checkMs = 500;
/** For a node that does not say how often it sends progress. */
const defaultSilenceMs = 15_000;
/** Only the first event can be a reset, so its name is among the first characters of the stream. */
const startLength = 100;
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

export interface EventListener {
  /** Called before the items of a reset have arrived. */
  resetBegins(): void;
  receive(received: Received): void;
}

/** Passes on each complete event. Always rejects, with a `QuorateError` that says why the stream has ended. */
export async function readEvents(
  node: KnownNode,
  { headers, body }: { readonly headers: Headers; readonly body: ReadableStream<Uint8Array> },
  signal: AbortSignal,
  listener: EventListener,
): Promise<never> {
  const maxSilenceMs = 2 * Number(headers.get(watchProgressHeader)) || defaultSilenceMs;
  const feed = eventParser(node, listener);
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  const reader = body.getReader();
  const cancel = () => void reader.cancel().catch(() => undefined);
  let silenceMs = 0;
  const timer = setInterval(() => {
    if ((silenceMs += checkMs) >= maxSilenceMs) cancel();
  }, checkMs);
  signal.addEventListener('abort', cancel);
  try {
    while (!signal.aborted) {
      const { done, value } = await node.receive(reader.read());
      if (done) break;
      silenceMs = 0;
      // Decoding is faster without `stream`, which only a chunk that may end inside a character needs.
      feed(decoder.decode(value, { stream: (value.at(-1) ?? 0x80) >= 0x80 }));
    }
  } finally {
    clearInterval(timer);
    signal.removeEventListener('abort', cancel);
    cancel();
  }
  const { url } = node;
  const details = { retryable: true, url };
  if (silenceMs < maxSilenceMs) {
    throw new QuorateError('incomplete', `The stream from ${url} has ended.`, details);
  }
  // The next stream then goes to another node.
  node.failure = new QuorateError('timeout', `The stream from ${url} is silent.`, details);
  throw node.failure;
}

/** Returns a function that takes the next text of the stream. */
function eventParser(node: Endpoint, listener: EventListener): (text: string) => void {
  const parser = createParser({
    maxBufferSize: maxEventLength,
    onEvent(message) {
      if (knownEvents.has(message.event ?? '')) listener.receive(checked(node, message));
    },
    onError({ type }) {
      if (type !== 'max-buffer-size-exceeded') return;
      const message = 'The watched keys take more than 256 MiB of JSON. Watch longer prefixes.';
      throw new QuorateError('answer-too-large', message, { about: 'call', url: node.url });
    },
  });
  let start = '';
  return (text) => {
    if (start.length < startLength) {
      start += text.slice(0, startLength);
      if (/^event: reset\n/m.test(start)) listener.resetBegins();
    }
    parser.feed(text);
  };
}

function checked(node: Endpoint, { data, id = '' }: EventSourceMessage): Received {
  const event = WatchEvent.safeParse(parsed(data)).data;
  if (event?.type === 'end') throw node.refusal({ status: 200, error: event.error });
  const cursor = parseCursor(id);
  if (event === undefined || cursor === null) throw node.notANode(200);
  return { event, cursor, length: data.length };
}
