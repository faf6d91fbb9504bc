import { type CanActivate, type ExecutionContext, Inject, Injectable } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import type { ServedNode } from '@quorate/embed/internals';
import { errorBody, HttpError, isFromAddressBar, OriginGuard } from '@quorate/http';
import { checkPermission, type RoutePermission } from '@quorate/services';
import type { Token } from '@quorate/settings';
import type { FastifyRequest } from 'fastify';
import { Audit, type AuditedRequest } from '../access/audit.js';
import { Tokens } from '../access/tokens.js';
import { WARNINGS } from '../injection-tokens.js';
import { AllowedMethods } from './allowed-methods.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** The token of the request; undefined on a node without tokens. */
    token?: Token | undefined;
    /** Kept for the audit, because `ip` is no longer known when the client has closed its connection. */
    senderAddress?: string;
  }
}

/** Who may use a route. */
export const NeedsRole = Reflector.createDecorator<RoutePermission | undefined>();

/** Marks a controller whose routes need no token, change nothing, and are called by load balancers and platforms. */
export const ServesHealthChecks = Reflector.createDecorator<true | undefined>();

/** Whether a route with this permission may change something, even if its method is GET. */
export function isChanging({ role }: RoutePermission): boolean {
  return role === 'writer' || role === 'operator';
}

/** The 403 for the address bar on a node without tokens. A route may ask the user for a confirmation instead. */
export class UnconfirmedChange extends HttpError {}

type CheckedRequest = AuditedRequest & Pick<FastifyRequest, 'headers'>;

const safeMethods: ReadonlySet<string> = new Set(['GET', 'HEAD', 'OPTIONS']);

/** Enough for a rejection that quotes the longest DNS name twice. */
const maxLoggedLength = 700;

/** Checks host, origin and token of every request. */
@Injectable()
export class AccessGuard implements CanActivate {
  /** @param tokens null on a node without tokens */
  constructor(
    private readonly reflector: Reflector,
    private readonly origins: OriginGuard,
    @Inject(Tokens) private readonly tokens: Tokens | null,
    private readonly methods: AllowedMethods,
    private readonly audit: Audit,
    @Inject(WARNINGS) private readonly warnings: ServedNode['warnings'],
  ) {}

  canActivate(context: ExecutionContext): boolean {
    // `GuardedIoAdapter` checks the connections of gateways.
    if (context.getType() === 'ws') return true;
    const request = context.getArgByIndex<FastifyRequest>(0);
    const permission = this.reflector.get(NeedsRole, context.getHandler());
    if (permission === undefined) {
      throw forbidden('This route has no role. Declare it with @Endpoint.');
    }

    if (
      permission.role === 'anyone' &&
      this.reflector.get(ServesHealthChecks, context.getClass())
    ) {
      // HAProxy's check sends no Host header. Every browser sends one, so this is no DNS rebinding.
      if (request.headers.host === undefined) return true;
      this.#warnOfUnknownHost(request);
    }

    request.senderAddress = request.ip;
    const changesState = isChanging(permission) || !safeMethods.has(request.method);
    this.admit(request, permission, changesState);
    if (changesState) this.#checkIntended(request);

    // Fastify handles HEAD like GET, but HEAD must not change anything, and some GET routes do.
    if (request.method === 'HEAD' && isChanging(permission)) throw this.methods.refusal(request);
    return true;
  }

  /** Sets the token of the request. @throws HttpError 401, 403 */
  admit(request: CheckedRequest, permission: RoutePermission, changesState: boolean): void {
    request.token = this.tokens?.inHeader(request.headers.authorization) ?? undefined;
    try {
      const refusal = this.origins.refusal(request, changesState);
      if (refusal !== null) throw forbidden(refusal, closingHeaders(request));
      if (this.tokens === null || permission.role === 'anyone') return;
      if (request.token === undefined) throw unauthorized(request);
      checkPermission(request.token, permission);
    } catch (error) {
      // Strangers must not be able to fill the log.
      if (request.token !== undefined) this.audit.record(request, { error });
      throw error;
    }
  }

  #checkIntended(request: FastifyRequest): void {
    const refusal = this.origins.unintendedChange(request);
    if (refusal === null) return;
    throw this.tokens === null && isFromAddressBar(request)
      ? new UnconfirmedChange(403, errorBody('forbidden', refusal))
      : forbidden(refusal);
  }

  /** A health checker discards the advice in the response. All hosts share one warning, so that strangers cannot fill the log. */
  #warnOfUnknownHost(request: CheckedRequest): void {
    const refusal = this.origins.refusal(request, false);
    if (refusal === null) return;
    const detail = `. ${refusal.slice(0, maxLoggedLength)}`;
    this.warnings.report('health checks are rejected', { detail, kind: 'recurring' });
  }
}

function forbidden(message: string, headers = {}): HttpError {
  return new HttpError(403, errorBody('forbidden', message), { headers });
}

/**
 * A client whose host name has moved to another node would keep using its connection to this one. That connection stays
 * open only while a large body is arriving, because the client would lose the response.
 */
function closingHeaders({ headers }: CheckedRequest): Record<string, string> {
  const isLarge = 'transfer-encoding' in headers || Number(headers['content-length']) > 16 * 1024;
  return isLarge ? {} : { connection: 'close' };
}

function unauthorized({ headers }: CheckedRequest): HttpError {
  const isMissing = headers.authorization === undefined;
  const message = isMissing
    ? "This node needs a token. Send the header 'Authorization: Bearer TOKEN'."
    : "The node does not know this token. Send a valid one as 'Authorization: Bearer TOKEN'.";
  const challenge = `Bearer realm="quorate"${isMissing ? '' : ', error="invalid_token"'}`;
  return new HttpError(401, errorBody('unauthorized', message), {
    headers: { 'www-authenticate': challenge },
  });
}
