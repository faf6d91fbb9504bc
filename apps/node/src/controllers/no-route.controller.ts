import { All, Controller, Req } from '@nestjs/common';
import { ApiExcludeController } from '@nestjs/swagger';
import type { FastifyRequest } from 'fastify';
import { NeedsRole } from '../access/access.guard.js';
import { AllowedMethods, anyPath } from '../http/allowed-methods.js';

/** Answers a wrong path or method. The handler that NestJS has for them would not ask the guard. */
@ApiExcludeController()
@Controller()
export class NoRouteController {
  constructor(private readonly methods: AllowedMethods) {}

  @All(anyPath)
  @NeedsRole({ role: 'reader', limited: 'allowed' })
  refuse(@Req() request: FastifyRequest): never {
    throw this.methods.refusal(request);
  }
}
