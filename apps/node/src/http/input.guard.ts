import { type CanActivate, type ExecutionContext, Inject, mixin, type Type } from '@nestjs/common';
import { checkedInput, type RouteInput } from '@quorate/services';
import type { Route } from '@quorate/services/routes';
import type { FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import type { BodyReader } from './bodies.js';
import { settingsOf } from './route-settings.js';

declare module 'fastify' {
  interface FastifyRequest {
    /** The input as it was sent. The guard puts the checked input into the request's own fields. */
    given?: RouteInput | undefined;
  }
}

/**
 * Reads the body of a route, and checks all of its input. A guard of a route runs after
 * authentication, as a pipe or an interceptor would. But Nest creates ten promises for each
 * argument that a pipe sees, and an RxJS pipeline for an interceptor.
 */
export function inputGuard(route: Route, body: BodyReader): Type<CanActivate> {
  function check(request: FastifyRequest): true {
    const { query, params, body } = request;
    request.given = { query, params, body };
    Object.assign(request, checkedInput(route, request.given));
    return true;
  }

  class InputGuard implements CanActivate {
    constructor(@Inject(Audit) private readonly audit: Audit) {}

    canActivate(context: ExecutionContext): boolean | Promise<boolean> {
      const request = context.getArgByIndex<FastifyRequest>(0);
      try {
        const reading = body.read(request);
        if (reading === undefined) return check(request);
        return reading
          .then(() => check(request))
          .catch((error: unknown) => this.#reject(request, error));
      } catch (error) {
        return this.#reject(request, error);
      }
    }

    /** A rejected request does not reach `AuditInterceptor`. */
    #reject(request: FastifyRequest, error: unknown): never {
      if (settingsOf(request.routeOptions).isAudited) this.audit.record(request, { error });
      throw error;
    }
  }
  return mixin(InputGuard);
}
