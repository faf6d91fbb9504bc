import type { CanActivate, ExecutionContext } from '@nestjs/common';
import type { Reflector } from '@nestjs/core';
import { errorBody, HttpError, type OriginGuard, type Token } from '@quorate/http';
import type { FastifyRequest } from 'fastify';
import type { Audit } from './audit.js';
import { ForLimited, notForLimited } from './limited.js';
import { checkRole, isChanging, NeedsRole, type Role } from './roles.js';
import type { Tokens } from './tokens.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** The token of the request; undefined on a node without tokens. */
    token?: Token | undefined;
    /** Kept for the audit, because `ip` is no longer known when the client has closed its connection. */
    senderAddress?: string;
  }
}

const safeMethods: ReadonlySet<string> = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Checks host, origin and token of every request. */
export class AccessGuard implements CanActivate {
  /** @param tokens null on a node without tokens */
  constructor(
    private readonly reflector: Reflector,
    private readonly origins: OriginGuard,
    private readonly tokens: Tokens | null,
    private readonly methods: { refusal(request: FastifyRequest): HttpError },
    private readonly audit: Audit,
  ) {}

  canActivate(context: ExecutionContext): boolean {
    // `GuardedIoAdapter` checks a WebSocket when it connects.
    if (context.getType() === 'ws') return true;
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const needed = this.reflector.get(NeedsRole, context.getHandler());
    if (needed === undefined) throw forbidden('This route has no role. Declare it with @Endpoint.');

    request.token = this.tokens?.inHeader(request.headers.authorization) ?? undefined;
    request.senderAddress = request.ip;
    try {
      this.checkSender(request, needed);
      if (request.token?.limits && needed !== 'anyone') this.checkLimited(context);
    } catch (error) {
      // Strangers must not be able to fill the log.
      if (request.token !== undefined) this.audit.recordFailure(request, error);
      throw error;
    }

    // Fastify handles HEAD like GET, but HEAD must not change anything, and some GET routes do.
    if (request.method === 'HEAD' && isChanging(needed)) throw this.methods.refusal(request);
    return true;
  }

  private checkSender(request: FastifyRequest, needed: Role | 'anyone'): void {
    const refusal = this.origins.refusal(
      request,
      isChanging(needed) || !safeMethods.has(request.method),
    );
    if (refusal !== null) throw forbidden(refusal);
    if (this.tokens === null || needed === 'anyone') return;
    if (request.token === undefined) throw unauthorized(request);
    checkRole(request.token, needed);
  }

  private checkLimited(context: ExecutionContext): void {
    const use = this.reflector.get(ForLimited, context.getHandler()) ?? 'refused';
    if (use === 'refused') throw notForLimited;
  }
}

function forbidden(message: string): HttpError {
  return new HttpError(403, errorBody('forbidden', message));
}

function unauthorized({ headers }: FastifyRequest): HttpError {
  const isMissing = headers.authorization === undefined;
  const message = isMissing
    ? "This node needs a token. Send the header 'Authorization: Bearer TOKEN'."
    : "The node does not know this token. Send a valid one as 'Authorization: Bearer TOKEN'.";
  const challenge = `Bearer realm="quorate"${isMissing ? '' : ', error="invalid_token"'}`;
  return new HttpError(401, errorBody('unauthorized', message), {
    headers: { 'www-authenticate': challenge },
  });
}
