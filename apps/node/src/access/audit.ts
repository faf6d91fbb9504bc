import { Injectable } from '@nestjs/common';
import type { BatchRequest } from '@quorate/contract';
import { Log } from '@quorate/embed/internals';
import type { EndingOptions, Outcome } from '@quorate/services';
import type { FastifyRequest } from 'fastify';
import { httpErrorOf } from '../http-error-of.js';
import { withCaller } from './caller.js';
import { describeRemoval, describeRequest } from './describe-request.js';
import { removedKeys } from './removed-keys.js';
import { checkRole } from './roles.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** The other name whose lease or lock the request has ended. */
    endedOwner?: string;
  }
}

/** Logs requests with their sender and their result. */
@Injectable()
export class Audit {
  constructor(private readonly log: Log) {}

  /** Logs the request when its work has ended, even if the client has left. */
  async record<T>(request: FastifyRequest, work: Promise<T>): Promise<T> {
    try {
      const result = await work;
      this.write(request, describeRequest(request, 200), 'done');
      return result;
    } catch (error) {
      this.recordFailure(request, error);
      throw error;
    }
  }

  /** Logs the request only if it has ended a lease or lock of another name. Its work needs `withEnding`. */
  async recordEnding<T>(request: FastifyRequest, work: Promise<T>): Promise<T> {
    await Promise.allSettled([work]);
    return request.endedOwner === undefined ? work : this.record(request, work);
  }

  recordFailure(request: FastifyRequest, error: unknown): void {
    const { status, body } = httpErrorOf(error);
    this.write(request, describeRequest(request, status), `${status} ${body.code}`);
  }

  /** Logs a request that has removed several keys. Removing one key is an ordinary write on every route. */
  recordRemovals(
    request: FastifyRequest,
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
    if (keys.length > 1) this.write(request, describeRemoval(request, keys), result);
  }

  /** For routes that readers may use too: returns the check for each write, which logs its first refusal. */
  writerCheck(request: FastifyRequest): () => void {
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

  private write(request: FastifyRequest, what: string, result: string): void {
    const { token, senderAddress, endedOwner } = request;
    this.log.audit({
      who: token?.name ?? 'no token',
      address: senderAddress ?? 'unknown',
      what: endedOwner === undefined ? what : `${what} (owner: ${endedOwner})`,
      result,
    });
  }
}

/** Like `withCaller`, for a request that ends a lease or lock. Its audit line then names another owner. */
export function withEnding<Query extends EndingOptions>(
  request: FastifyRequest,
  query: Query,
): Query {
  const onEnded = (owner: string) => {
    if (owner !== request.token?.owner) request.endedOwner = owner;
  };
  return { ...withCaller(request, query), onEnded };
}
