import { type IncomingMessage, METHODS } from 'node:http';
import { inTurn } from '@quorate/embed/internals';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import type { RequestMemory } from '@quorate/services';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { memoryOf } from '../request-memory.js';
import { settingsOf } from '../route-settings.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** Set by `parseBody`, for the audit. */
    rawBody?: Buffer | undefined;
  }
}

/** For all routes that do not accept values. */
const DEFAULT_MAX_BYTES = 64 * 1024;

/**
 * Number of bytes of a refused body that are read and discarded. The client might lose an answer that is sent
 * before it has sent the whole body, so the answer waits for the end of the body, up to this limit.
 */
const MAX_IGNORED_BYTES = 32 * 1024 * 1024;

/** A body stays in memory until its answer. So does the command that is made from it. */
const VALUE_COPIES = 2;
/** JSON or a form also becomes text, and each value in it becomes bytes again. */
const TEXT_COPIES = 4;
/** The object of a piece. A client can send pieces of one byte. */
const PIECE_BYTES = 256;

/** Leaves each body to its route, which reads it after the guard. So a stranger's body takes no memory. */
export function installRawBodies(server: FastifyInstance): void {
  for (const method of server.supportedMethods) {
    if (METHODS.includes(method)) {
      server.addHttpMethod(method, { hasBody: false, overrideExisting: true });
    }
  }
  // A route that takes no body also waits for its end: until then, the request can be refused as not applied.
  server.addHook('onRequest', (request, _reply, done) => {
    if (!hasBody(request) || settingsOf(request.routeOptions).takesBody === true) done();
    else whenComplete(request.raw.resume(), done);
  });
}

/** @throws HttpError 413 for a body over the limit, 429 if the budget has no room for it */
export function readBody({ request }: FastifyReply, limit = DEFAULT_MAX_BYTES): Promise<Buffer> {
  return receive(request, limit, VALUE_COPIES, (body) =>
    body.bytes > DEFAULT_MAX_BYTES ? inTurn(() => body.take()) : body.take(),
  );
}

/** Like `readBody`, for JSON or a form. Parsing can take milliseconds, so it waits for its turn. */
export async function parseBody<T>(
  { request }: FastifyReply,
  parse: (bytes: Buffer) => T,
  limit = DEFAULT_MAX_BYTES,
): Promise<T> {
  const body = await receive(request, limit, TEXT_COPIES, (whole) => whole);
  return inTurn(() => parse((request.rawBody = body.take())));
}

function receive<T>(
  request: FastifyRequest,
  limit: number,
  copies: number,
  finish: (body: IncomingBody) => T | Promise<T>,
): Promise<T> {
  const body = new IncomingBody(limit, copies, memoryOf(request));
  return new Promise((resolve, reject) => {
    request.raw.on('data', (piece: Buffer) => {
      body.add(piece);
      if (body.refusal !== null && body.bytes > limit + MAX_IGNORED_BYTES) reject(body.refusal);
    });
    whenComplete(request.raw, (error) => {
      const refusal = error ?? body.refusal;
      if (refusal === null) resolve(finish(body));
      else reject(refusal);
    });
  });
}

/** The content type without its parameters, for example `application/json`. */
export function mediaType({ headers }: FastifyRequest): string {
  const [type = ''] = (headers['content-type'] ?? '').split(';');
  return type.trim().toLowerCase();
}

export function unsupportedType(message: string): HttpError {
  return new HttpError(415, errorBody('unsupported-media-type', message));
}

function hasBody({ headers }: FastifyRequest): boolean {
  return headers['content-length'] !== undefined || headers['transfer-encoding'] !== undefined;
}

/** Reports an error if the connection has ended first. The rest of a request can still arrive after its answer 408. */
function whenComplete(request: IncomingMessage, done: (error?: HttpError) => void): void {
  const { socket } = request;
  const end = () => {
    request.off('close', end);
    socket.off('close', end);
    if (request.readableEnded && socket.writable) done();
    else done(badRequest('The connection ended before the request was complete.'));
  };
  if (request.destroyed) return end();
  request.on('close', end);
  // A request that has been answered already does not close with its socket.
  socket.on('close', end);
}

/** The part of a body that has arrived. */
class IncomingBody {
  refusal: HttpError | null = null;
  bytes = 0;
  #pieces: Buffer[] = [];

  constructor(
    private readonly limit: number,
    private readonly copies: number,
    private readonly memory: RequestMemory,
  ) {}

  add(piece: Buffer): void {
    this.bytes += piece.length;
    if (this.refusal !== null) return;
    const refusal =
      this.bytes > this.limit
        ? new HttpError(
            413,
            errorBody('payload-too-large', `The body has more than ${this.limit} bytes.`),
          )
        : this.memory.take(this.copies * piece.length + PIECE_BYTES);
    if (refusal === null) this.#pieces.push(piece);
    else this.refuse(refusal);
  }

  take(): Buffer {
    const pieces = this.#pieces.splice(0);
    const [first] = pieces;
    return first?.length === this.bytes ? first : Buffer.concat(pieces, this.bytes);
  }

  private refuse({ status, body }: HttpError): void {
    // The client may still be sending the rest of the body.
    this.refusal = new HttpError(status, body, { headers: { connection: 'close' } });
    this.#pieces = [];
    this.memory.resize(0);
  }
}
