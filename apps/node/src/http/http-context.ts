import { createParamDecorator } from '@nestjs/common';
import type { HttpError } from '@quorate/http';
import {
  type AuditEvent,
  type MemoryAllowance,
  type RequestContext,
  type RequestMemory,
  TINY_REQUEST_BYTES,
} from '@quorate/services';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Audit } from '../access/audit.js';
import type { Tokens } from '../access/tokens.js';
import { holdConnection } from './connection-limit.js';
import { disconnectSignal } from './disconnect-signal.js';
import { abandoned, isAbandoned, memoryOf } from './request-memory.js';

declare module 'fastify' {
  /** Providers for `HttpContext`, because Nest injects nothing into a parameter decorator. */
  interface FastifyInstance {
    audit: Audit;
    tokens: Tokens | null;
  }
}

/** The context of an HTTP request. Every request pays for the constructor, so all else happens on first use. */
export class HttpContext implements RequestContext, MemoryAllowance {
  readonly request: FastifyRequest;
  readonly caller: FastifyRequest['token'];
  readonly headers: FastifyRequest['headers'];
  readonly memory: MemoryAllowance = this;
  /** Exists before the response is sent, so that a read that runs later cannot reserve memory that nothing releases. */
  readonly #reserved: RequestMemory;
  #signal: AbortSignal | undefined;

  constructor(private readonly reply: FastifyReply) {
    const request = (this.request = reply.request);
    this.caller = request.token;
    this.headers = request.headers;
    this.#reserved = memoryOf(request);
    request.startedAt = performance.now();
  }

  get signal(): AbortSignal {
    return (this.#signal ??= disconnectSignal(this.reply));
  }

  /** A write reserves immediately, so only a read can be abandoned. */
  take(bytes: number): HttpError | null {
    const isTiny = this.#reserved.bytes + bytes <= TINY_REQUEST_BYTES;
    return !isTiny && isAbandoned(this.request) ? abandoned : this.#reserved.take(bytes);
  }

  audit(event: AuditEvent): void {
    this.request.server.audit.record(this.request, event);
  }

  isAbandoned(lock: string): boolean {
    const { socket, server } = this.request;
    return !socket.readable || server.tokens?.mayStillLock(this.caller, lock) === false;
  }

  holdConnection(): boolean {
    return holdConnection(this.reply);
  }
}

/** Injects the `HttpContext`. The reply is read by its index, because `switchToHttp` creates three closures. */
export const Context = createParamDecorator(
  (_data, host) => new HttpContext(host.getArgByIndex<FastifyReply>(1)),
);
