import { All, Controller, Req } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import type { FastifyRequest } from 'fastify';
import { NeedsRole } from '../http/access.guard.js';
import { AllowedMethods, anyPath } from '../http/allowed-methods.js';

/** Responds with 404 or 405 to an unknown path or method. Nest's own not-found handler would bypass the guards. */
@ApiExcludeController()
@Controller()
export class NoRouteController {
  constructor(private readonly methods: AllowedMethods) {}

  @All(anyPath)
  @NeedsRole({ role: 'reader', scoped: 'allowed' })
  refuse(@Req() request: FastifyRequest): never {
    throw this.methods.refusal(request);
  }
}
