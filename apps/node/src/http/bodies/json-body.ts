import { type NestInterceptor, UseInterceptors } from '@nestjs/common';
import { inTurn } from '@quorate/embed/internals';
import type { FastifyReply } from 'fastify';
import { parseJson } from './json.js';
import { mediaType, readBody, TEXT_COPIES, unsupportedType } from './raw-body.js';

interface JsonLimits {
  /** Default 64 KiB. */
  readonly maxBytes?: number;
  /** Of all objects and lists together. Default 1000. */
  readonly maxValues?: number;
}

/** Reads the JSON for `@Body({ schema })`. */
export function jsonBody({ maxBytes, maxValues }: JsonLimits = {}): MethodDecorator {
  return UseInterceptors({
    async intercept(context, next) {
      const reply = context.switchToHttp().getResponse<FastifyReply>();
      const { request } = reply;
      const bytes = await readBody(reply, maxBytes, TEXT_COPIES);
      if (mediaType(request) !== 'application/json') {
        throw unsupportedType('Send the request as application/json.');
      }
      request.body = await inTurn(() => parseJson(bytes, maxValues));
      return next.handle();
    },
  } satisfies NestInterceptor);
}
