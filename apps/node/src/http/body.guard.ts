import { type CanActivate, type ExecutionContext, Inject, mixin, UseGuards } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { Audit } from '../access/audit.js';
import { settingsOf } from './route-settings.js';

/** A route's guard runs after authentication and before validation. An interceptor would too, but builds an RxJS pipeline per request. */
export function ParsesBody(parse: (request: FastifyRequest) => Promise<void>): MethodDecorator {
  class BodyGuard implements CanActivate {
    constructor(@Inject(Audit) private readonly audit: Audit) {}

    async canActivate(context: ExecutionContext): Promise<boolean> {
      const request = context.switchToHttp().getRequest<FastifyRequest>();
      try {
        await parse(request);
        return true;
      } catch (error) {
        // The request does not reach AuditInterceptor.
        if (settingsOf(request.routeOptions).isAudited) this.audit.record(request, { error });
        throw error;
      }
    }
  }
  return UseGuards(mixin(BodyGuard));
}
