import type { HttpRequest } from '@quorate/client';
import { needsServer } from '@quorate/client/internals';
import { ReadQuery, WatchQuery } from '@quorate/contract';
import type { Watch } from '@quorate/services';
import type { Services } from '../services/services.js';
import { queryIn } from './requests.js';

/**
 * The routes whose answer is a stream.
 * @throws the errors of the library, and HttpError
 */
export async function stream(
  services: Services,
  request: HttpRequest,
  signal: AbortSignal,
): Promise<Response> {
  if (request.path === '/watch') return watch(services, queryIn(request, WatchQuery), signal);
  if (request.path === '/backup') return backup(services, queryIn(request, ReadQuery), signal);
  throw needsServer(request.path);
}

/** The node encodes each change once for all its streams, so the events are the same text as those of REST. */
async function watch(
  { watches }: Services,
  query: WatchQuery,
  signal: AbortSignal,
): Promise<Response> {
  const request = await watches.prepare(query);
  signal.throwIfAborted();
  let opened: Watch;
  const events = new ReadableStream<Uint8Array>(
    {
      start(queue) {
        opened = watches.hub.open(request, {
          write(text) {
            queue.enqueue(Buffer.from(text));
            // The queue stays empty if the client was waiting for the text.
            return queue.desiredSize === 0;
          },
          end: () => queue.close(),
        });
      },
      pull: () => opened.drained(),
      cancel: () => opened.close(),
    },
    { highWaterMark: 0 },
  );
  signal.addEventListener('abort', () => opened.close());
  return new Response(events, { headers: { 'content-type': 'text/event-stream' } });
}

async function backup(
  { node }: Services,
  query: ReadQuery,
  signal: AbortSignal,
): Promise<Response> {
  await node.read(() => undefined, { ...query, signal });
  await node.snapshot({ signal });
  const headers = new Headers();
  const pieces = node.exportSnapshot({
    chosen({ index, term }, bytes) {
      headers.set('quorate-index', String(index));
      headers.set('quorate-term', String(term));
      headers.set('content-length', String(bytes));
    },
  });
  const send = (queue: ReadableStreamDefaultController, next: IteratorResult<Uint8Array>) =>
    // A snapshot store in memory yields its own bytes.
    next.done === true ? queue.close() : queue.enqueue(new Uint8Array(next.value));
  // The node keeps the snapshot until `pieces` ends.
  const release = async () => {
    await pieces.return(undefined);
  };
  signal.addEventListener('abort', () => void release());
  const first = await pieces.next();
  const file = new ReadableStream<Uint8Array>({
    start: (queue) => send(queue, first),
    pull: async (queue) => send(queue, await pieces.next()),
    cancel: release,
  });
  return new Response(file, { headers });
}
