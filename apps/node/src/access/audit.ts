import {
  Injectable,
  type CallHandler,
  type ExecutionContext,
  type NestInterceptor,
  type OnModuleDestroy,
} from '@nestjs/common';
import { maxKeyBytes } from '@quorate/contract';
import { Log } from '@quorate/embed/internals';
import type { RawQuery } from '@quorate/http';
import { audited, type AuditEvent, type RouteInput } from '@quorate/services';
import type { FastifyRequest } from 'fastify';
import { from, lastValueFrom, type Observable } from 'rxjs';
import { httpErrorOf } from '../http-error-of.js';
import { type Removals, DeleteAuditAggregator } from './delete-audit-aggregator.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** Whether the request has its audit line, or is part of a sum. */
    isLogged?: boolean;
  }
}

/** What the audit needs of a request, over HTTP or on a channel. */
export type AuditedRequest = Pick<
  FastifyRequest,
  'token' | 'senderAddress' | 'isLogged' | 'method' | 'params' | 'query' | 'body' | 'given'
> & { readonly routeOptions: { readonly url?: string | undefined } };

/** For a request that Fastify has not seen. Its body is never logged. */
export function auditedRequest(
  senderAddress: string,
  method: string,
  path: string,
  query: RawQuery,
): AuditedRequest {
  return { senderAddress, method, routeOptions: { url: path }, params: {}, query, body: undefined };
}

/** Writes the audit log: requests with their sender and their result. */
@Injectable()
export class Audit implements OnModuleDestroy {
  readonly #removals = new DeleteAuditAggregator((who, sum) =>
    this.log.audit({ who, ...describeSum(sum) }),
  );

  constructor(private readonly log: Log) {}

  onModuleDestroy(): void {
    this.#removals.close();
  }

  /** Logs a request, or adds it to a sum. Only its first event counts, so a service's details precede the interceptor. */
  record(request: AuditedRequest, { error, owner, removedKeys }: AuditEvent): void {
    if (request.isLogged) return;
    request.isLogged = true;
    const who = request.token?.name ?? 'no token';
    const address = request.senderAddress ?? 'unknown';
    const failure = error === undefined ? null : httpErrorOf(error);
    if (removedKeys && this.#removals.add(who, address, removedKeys, failure !== null)) return;
    const what = removedKeys
      ? describeRemoval(request, removedKeys)
      : describeRequest(request, failure?.status ?? 200);
    this.log.audit({
      who,
      address,
      what: owner === undefined ? what : `${what} (owner: ${owner})`,
      result: failure === null ? 'done' : `${failure.status} ${failure.body.code}`,
    });
  }
}

/** Logs each request of a route. It runs after the guard, so strangers cannot fill the log. */
@Injectable()
export class AuditInterceptor implements NestInterceptor {
  constructor(private readonly audit: Audit) {}

  intercept(context: ExecutionContext, next: CallHandler<unknown>): Observable<unknown> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const audit = (event: AuditEvent) => this.audit.record(request, event);
    return from(audited({ audit }, lastValueFrom(next.handle())));
  }
}

/** With these statuses, the input may be unchecked, and so hold values, secrets or padding. */
const rejections = [400, 403, 413, 415, 429];
/** What a request is aimed at. Of a rejected request, nothing else is logged. */
const targets = ['key', 'name', 'prefix', 'all', 'to', 'nodeId'];
const MAX_LISTED_KEYS = 10;

/**
 * Describes a request as the node has understood it. Each part is shortened on its own, so padding in one part cannot
 * push another out of the line.
 * @param status of the answer
 */
function describeRequest(request: AuditedRequest, status: number): string {
  const isRefused = rejections.includes(status);
  const query = Object.entries(inputOf(request).query as RawQuery)
    .filter(([name]) => (isRefused ? targets.includes(name) : name !== '_'))
    .map(([name, value]) => `${word(name)}=${word(String(value))}`)
    .join('&');
  const body = isRefused ? '' : bodyOf(request);
  return `${routeOf(request)}${query && `?${query}`} ${body}`.trimEnd();
}

function describeRemoval(request: AuditedRequest, keys: readonly string[]): string {
  const listed = keys.slice(0, MAX_LISTED_KEYS).map(word).join(' ');
  const rest = keys.length > MAX_LISTED_KEYS ? ' …' : '';
  return `${routeOf(request)} removes ${keys.length} keys (${listed}${rest})`;
}

function describeSum({ address, requests, unknown, keys, prefix }: Removals) {
  const count = requests === 1 ? '1 more request removes' : `${requests} more requests remove`;
  const result = unknown === 0 ? 'done' : `${unknown} with an unknown outcome`;
  return { address, what: `${count} ${keys} keys (${word(prefix)}…)`, result };
}

/** Without the defaults that the schemas add. */
function inputOf(request: AuditedRequest): RouteInput {
  return request.given ?? request;
}

function routeOf(request: AuditedRequest): string {
  const {
    method,
    routeOptions: { url = '' },
  } = request;
  const values = inputOf(request).params as Readonly<Record<string, string>>;
  return `${method} ${url.replace(/:\w+|\*/g, (name) => word(values[name.replace(':', '')] ?? ''))}`;
}

/** The fields of a form are in the query. */
function bodyOf(request: AuditedRequest): string {
  const { body } = inputOf(request);
  if (body === undefined) return '';
  return JSON.stringify(body, (_name, value: unknown) =>
    typeof value === 'string' ? shortened(value) : value,
  );
}

/** Without spaces and separators, a user's text cannot look like another part of the line. */
function word(text: string): string {
  return shortened(text).replace(/[\s%&?]/g, encodeURIComponent);
}

function shortened(text: string): string {
  return text.length > maxKeyBytes ? `${text.slice(0, maxKeyBytes)}…` : text;
}
