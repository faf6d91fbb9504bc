import {
  Injectable,
  type CallHandler,
  type ExecutionContext,
  type NestInterceptor,
  type OnModuleDestroy,
} from '@nestjs/common';
import { maxKeyBytes, type BatchRequest, type WriteQuery } from '@quorate/contract';
import { Log } from '@quorate/embed/internals';
import type { RawQuery } from '@quorate/http';
import { checkRole, type EndingOptions, type Outcome } from '@quorate/services';
import type { FastifyRequest } from 'fastify';
import { from, lastValueFrom, type Observable } from 'rxjs';
import { httpErrorOf } from '../http-error-of.js';
import { withCaller } from './caller.js';
import { type Removals, DeleteAuditAggregator } from './delete-audit-aggregator.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** The other name whose lease or lock the request has ended. */
    endedOwner?: string;
  }
}

/** What the audit needs of a request, over HTTP or on a channel. */
export type AuditedRequest = Pick<
  FastifyRequest,
  'token' | 'senderAddress' | 'endedOwner' | 'method' | 'params' | 'query' | 'body' | 'rawBody'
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

/** Logs requests with their sender and their result. */
@Injectable()
export class Audit implements OnModuleDestroy {
  readonly #removals = new DeleteAuditAggregator((who, sum) =>
    this.log.audit({ who, ...describeSum(sum) }),
  );

  constructor(private readonly log: Log) {}

  onModuleDestroy(): void {
    this.#removals.close();
  }

  /** Logs the request when its work has ended, even if the client has left. */
  async record<T>(request: AuditedRequest, work: Promise<T>): Promise<T> {
    try {
      const result = await work;
      this.#write(request, describeRequest(request, 200), 'done');
      return result;
    } catch (error) {
      this.recordFailure(request, error);
      throw error;
    }
  }

  /** Logs the request only if it has ended a lease or lock of another name. Its work needs `noteEnding`. */
  async recordEnding<T>(request: AuditedRequest, work: Promise<T>): Promise<T> {
    await Promise.allSettled([work]);
    return request.endedOwner === undefined ? work : this.record(request, work);
  }

  recordFailure(request: AuditedRequest, error: unknown): void {
    const { status, body } = httpErrorOf(error);
    this.#write(request, describeRequest(request, status), `${status} ${body.code}`);
  }

  /** Logs or sums up a request that has removed several keys. Removing one key is an ordinary write on every route. */
  recordRemovals(
    request: AuditedRequest,
    operations: BatchRequest['operations'],
    outcomes: readonly Outcome[],
  ): void {
    const keys: string[] = [];
    let result = 'done';
    outcomes.forEach((outcome, i) => {
      const operation = operations[i];
      for (const key of operation === undefined ? [] : removedKeys(operation, outcome)) {
        keys.push(key);
        if ('error' in outcome) result = `${outcome.status} ${outcome.error.code}`;
      }
    });
    if (keys.length <= 1) return;
    const { who, address } = senderOf(request);
    if (this.#removals.add(who, address, keys, result !== 'done')) return;
    this.#write(request, describeRemoval(request, keys), result);
  }

  /** For routes that readers may use too: returns the check for each write, which logs its first refusal. */
  writerCheck(request: AuditedRequest): () => void {
    let isLogged = false;
    return () => {
      try {
        checkRole(request.token, 'writer');
      } catch (error) {
        if (!isLogged) this.recordFailure(request, error);
        isLogged = true;
        throw error;
      }
    };
  }

  #write(request: AuditedRequest, what: string, result: string): void {
    const { endedOwner } = request;
    this.log.audit({
      ...senderOf(request),
      what: endedOwner === undefined ? what : `${what} (owner: ${endedOwner})`,
      result,
    });
  }
}

function senderOf({ token, senderAddress }: AuditedRequest) {
  return { who: token?.name ?? 'no token', address: senderAddress ?? 'unknown' };
}

/** Like `withCaller`, for a request that ends a lease or lock. */
export function withEnding<Query extends WriteQuery>(
  request: FastifyRequest,
  query: Query,
): Query & EndingOptions {
  return { ...withCaller(request, query), onEnded: (owner: string) => noteEnding(request, owner) };
}

/** Lets the audit line name the owner of what the request has ended, if that is not its sender. */
export function noteEnding(request: AuditedRequest, owner: string): void {
  if (owner !== request.token?.owner) request.endedOwner = owner;
}

/** Logs each request of a route. It runs after the guard, so strangers cannot fill the log. */
@Injectable()
export class AuditInterceptor implements NestInterceptor {
  constructor(private readonly audit: Audit) {}

  intercept(context: ExecutionContext, next: CallHandler<unknown>): Observable<unknown> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    return from(this.audit.record(request, lastValueFrom(next.handle())));
  }
}

/** The keys that an operation has removed. If its outcome is unknown, the keys that it may have removed. */
function removedKeys(operation: BatchRequest['operations'][number], outcome: Outcome): string[] {
  if (operation.type !== 'remove' && operation.type !== 'txn') return [];
  const isUnknown = 'error' in outcome && outcome.error.outcome === 'unknown';
  if (operation.type === 'remove') return isUnknown || hasRemoved(outcome) ? [operation.key] : [];

  const { then = [], else: otherwise = [] } = operation;
  if (isUnknown) {
    return [...then, ...otherwise].filter(({ type }) => type === 'remove').map(({ key }) => key);
  }
  if (!('succeeded' in outcome)) return [];
  return (outcome.succeeded ? then : otherwise)
    .filter(({ type }, i) => type === 'remove' && hasRemoved(outcome.results[i] ?? {}))
    .map(({ key }) => key);
}

function hasRemoved(result: object): boolean {
  return 'existed' in result && result.existed === true;
}

/** What a request is aimed at. The other parameters of a refused request are unchecked: values, secrets or padding. */
const targets = ['key', 'name', 'prefix', 'all', 'to', 'nodeId'];
const MAX_INVALID_BYTES = 1000;
const MAX_LISTED_KEYS = 10;

/**
 * Describes a request as the node has understood it. Each part is shortened on its own, so padding in one part cannot
 * push another out of the line.
 * @param status of the answer
 */
function describeRequest(request: AuditedRequest, status: number): string {
  const isRefused = status === 400 || status === 403;
  const query = Object.entries(request.query as RawQuery)
    .filter(([name]) => (isRefused ? targets.includes(name) : name !== '_'))
    .map(([name, value]) => `${word(name)}=${word(String(value))}`)
    .join('&');
  return `${routeOf(request)}${query && `?${query}`} ${bodyOf(request, status)}`.trimEnd();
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

function routeOf({ method, routeOptions: { url = '' }, params }: AuditedRequest): string {
  const values = params as Readonly<Record<string, string>>;
  return `${method} ${url.replace(/:\w+|\*/g, (name) => word(values[name.replace(':', '')] ?? ''))}`;
}

/** The fields of a form are in the query. */
function bodyOf({ body, rawBody }: AuditedRequest, status: number): string {
  if (status === 400) return rawBody?.toString('utf8', 0, MAX_INVALID_BYTES) ?? '';
  if (status === 403 || body === undefined) return '';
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
