import { type IncomingMessage, METHODS, type ServerResponse } from 'node:http';
import type { ErrorBody } from '@quorate/contract';
import { badRequest, errorBody, HttpError } from '@quorate/http';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { settingsOf } from '../route-settings.js';

declare module 'fastify' {
  interface FastifyInstance {
    waitingBytes: WaitingBytes;
  }
  interface FastifyRequest {
    /** Set by `readBody`. */
    rawBody?: Buffer;
  }
}

/** For all routes that do not accept values. */
const DEFAULT_MAX_BYTES = 64 * 1024;

/**
 * Number of bytes of a refused body that are read and discarded. The client might lose an answer that is sent
 * before it has sent the whole body, so the answer waits for the end of the body, up to this limit.
 */
const MAX_IGNORED_BYTES = 32 * 1024 * 1024;

/** Memory limit for the bodies of all unanswered requests. The first bytes of each body are not counted. */
const MAX_WAITING_BYTES = 128 * 1024 * 1024;
const UNCOUNTED_BYTES = 64 * 1024;
const tooManyBodies =
  'Too many large requests are in progress. Nothing was changed. Send this one again later.';

/** Leaves each body to its route, which reads it after the guard. So a stranger's body takes no memory. */
export function installRawBodies(
  server: FastifyInstance,
  maxWaitingBytes = MAX_WAITING_BYTES,
): void {
  for (const method of server.supportedMethods) {
    if (METHODS.includes(method)) {
      server.addHttpMethod(method, { hasBody: false, overrideExisting: true });
    }
  }
  server.decorate('waitingBytes', new WaitingBytes(maxWaitingBytes));
  // A route that takes no body also waits for its end: until then, the request can be refused as not applied.
  server.addHook('onRequest', (request, _reply, done) => {
    if (!hasBody(request) || settingsOf(request.routeOptions).takesBody === true) done();
    else whenComplete(request.raw.resume(), done);
  });
}

/** @throws HttpError 413 for a body over the limit, 429 while too many large requests are in progress */
export function readBody(
  { request, raw: response }: FastifyReply,
  limit = DEFAULT_MAX_BYTES,
): Promise<Buffer> {
  const body = new IncomingBody(limit, request.server.waitingBytes);
  return new Promise((resolve, reject) => {
    request.raw.on('data', (piece: Buffer) => {
      body.add(piece);
      if (body.refusal !== null && body.bytes > limit + MAX_IGNORED_BYTES) reject(body.refusal);
    });
    whenComplete(request.raw, (error) => {
      if (error === undefined) body.releaseAfter(response);
      else body.release();
      const refusal = error ?? body.refusal;
      if (refusal !== null) return reject(refusal);
      request.rawBody = body.take();
      resolve(request.rawBody);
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
  #counted = 0;

  constructor(
    private readonly limit: number,
    private readonly waiting: WaitingBytes,
  ) {}

  add(piece: Buffer): void {
    this.bytes += piece.length;
    if (this.refusal !== null) return;
    if (this.bytes > this.limit) {
      this.refuse(
        413,
        errorBody('payload-too-large', `The body has more than ${this.limit} bytes.`),
      );
      return;
    }
    this.#pieces.push(piece);
    if (this.bytes <= UNCOUNTED_BYTES) return;
    if (this.waiting.reserve(piece.length)) this.#counted += piece.length;
    else this.refuse(429, errorBody('overloaded', tooManyBodies, { retryable: true }));
  }

  take(): Buffer {
    const pieces = this.#pieces.splice(0);
    const [first] = pieces;
    return first?.length === this.bytes ? first : Buffer.concat(pieces, this.bytes);
  }

  /** A write keeps its body in memory while it waits for the cluster. */
  releaseAfter(response: ServerResponse): void {
    if (this.#counted === 0 || response.writableEnded) this.release();
    else response.once('close', () => this.release());
  }

  release(): void {
    this.waiting.release(this.#counted);
    this.#counted = 0;
  }

  private refuse(status: number, body: ErrorBody): void {
    // The client may still be sending the rest of the body.
    this.refusal = new HttpError(status, body, { headers: { connection: 'close' } });
    this.#pieces = [];
    this.release();
  }
}

/** Counts the bytes of all large bodies whose requests have no answer yet. */
class WaitingBytes {
  #bytes = 0;

  constructor(private readonly limit: number) {}

  /** Returns false if the limit would be exceeded. */
  reserve(bytes: number): boolean {
    if (this.#bytes + bytes > this.limit) return false;
    this.#bytes += bytes;
    return true;
  }

  release(bytes: number): void {
    this.#bytes -= bytes;
  }
}
