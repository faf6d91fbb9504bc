import type { Client, HttpRequest, NodeOptions } from '@quorate/client';
import { connectDirect, needsServer, type OwnNode } from '@quorate/client/internals';
import {
  type BatchFailure,
  type Consistency,
  type FoundValue,
  ReadQuery,
  WatchQuery,
} from '@quorate/contract';
import { checked, HttpError, type RawQuery } from '@quorate/http';
import type { RaftError } from '@quorate/raft';
import {
  foundValue,
  knownHttpError,
  leaderOf,
  ownContext,
  RequestMemory,
  route,
  type Watch,
} from '@quorate/services';
import type { RunningServices } from '../node/start-services.js';
import { soon } from '../real-timers.js';

/** A client that calls the services of the node in this process. Close it first, so that it can release its locks. */
export function directClient(
  services: RunningServices,
  { timeoutMs }: Pick<NodeOptions, 'timeoutMs'> = {},
): Client {
  return connectDirect(ownNode(services), timeoutMs);
}

export function ownNode(services: RunningServices): OwnNode {
  return {
    name: `embedded:${services.node.status.id}`,
    stopped: services.stopped,
    knowsLeader: () => services.node.status.leader !== null,
    answer: (request, signal) => answer(services, request, signal),
    get: (key, consistency) => get(services, key, consistency),
    stream: (request, signal) => stream(services, request, signal),
    failureOf,
    soon,
  };
}

async function answer(
  services: RunningServices,
  sent: HttpRequest,
  signal: AbortSignal,
): Promise<unknown> {
  const { method = 'GET', path, body } = sent;
  // The client has checked each operation of a batch, and has made its own copy.
  const isJsonChecked = path === '/batch';
  const json = isJsonChecked ? sent.json : withoutUndefined(sent.json);
  const request = { method, path, query: queryIn(sent), body, json, isJsonChecked };
  const memory = new RequestMemory(services.budget);
  try {
    // The application owns the node, so it may do everything.
    const isAbandoned = () => signal.aborted;
    const context = {
      caller: undefined,
      headers: {},
      memory,
      isAbandoned,
      askLeader: refuseTransfer,
    };
    const answered = await route(services, context, request);
    if ('json' in answered) return answered.json;
    if (method === 'GET') throw needsServer(`The raw response of ${path}`);
    return undefined;
  } finally {
    memory.release();
  }
}

/** The parameters in the form in which they would arrive over HTTP. */
function queryIn({ query = {} }: HttpRequest): RawQuery {
  const given: RawQuery = {};
  for (const [name, value] of Object.entries(query)) {
    const texts = [value ?? []].flat().map(String);
    if (texts.length > 0) given[name] = texts.length === 1 ? texts[0] : texts;
  }
  return given;
}

/** JSON has no fields with the value undefined. */
function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(fields.map(([name, field]) => [name, withoutUndefined(field)]));
}

/** Nodes forward reads and writes to each other, but a transfer only over HTTP. */
function refuseTransfer({ leader }: RaftError): never {
  throw needsServer('A transfer at a node that does not lead', leaderOf(leader));
}

/** Reserves no memory, because the value goes to the application as soon as it is read. */
async function get(
  { kv }: RunningServices,
  key: string,
  consistency: Consistency,
): Promise<FoundValue | null> {
  const [stored] = await kv.getMany(ownContext, [key], { consistency, forward: true });
  if (stored instanceof HttpError) throw stored;
  return stored === undefined ? null : foundValue(stored);
}

function failureOf(error: unknown): BatchFailure | null {
  const known = knownHttpError(error);
  return known && { status: known.status, error: known.body };
}

/** The routes whose answer is a stream. */
async function stream(
  services: RunningServices,
  request: HttpRequest,
  signal: AbortSignal,
): Promise<Response> {
  const query = queryIn(request);
  if (request.path === '/watch') return watch(services, checked(query, WatchQuery), signal);
  if (request.path === '/backup') return backup(services, checked(query, ReadQuery), signal);
  throw needsServer(request.path);
}

/** The node encodes each change once for all its streams, so the events are the same text as over HTTP. */
async function watch(
  { watches }: RunningServices,
  query: WatchQuery,
  signal: AbortSignal,
): Promise<Response> {
  const request = await watches.prepare(ownContext, query);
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
  { node }: RunningServices,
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
