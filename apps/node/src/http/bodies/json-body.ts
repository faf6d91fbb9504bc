import { type NestInterceptor, UseInterceptors } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { parseJson } from './json.js';
import { mediaType, parseBody, unsupportedType } from './raw-body.js';

interface JsonLimits {
  /** Default 64 KiB. */
  readonly maxBytes?: number;
  /** The most values in all objects and lists together. Default 1000. */
  readonly maxValues?: number;
}

/** Reads the JSON for `@Body({ schema })`. */
export function jsonBody({ maxBytes, maxValues }: JsonLimits = {}): MethodDecorator {
  return UseInterceptors({
    async intercept(context, next) {
      const reply = context.switchToHttp().getResponse<FastifyReply>();
      const { request } = reply;
      const parse = (bytes: Buffer) => {
        if (mediaType(request) === 'application/json') return parseJson(bytes, maxValues);
        throw unsupportedType('Send the request as application/json.');
      };
      request.body = await parseBody(reply, parse, maxBytes);
      return next.handle();
    },
  } satisfies NestInterceptor);
}
