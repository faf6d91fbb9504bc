import { type NestInterceptor, UseInterceptors } from '@nestjs/common';
import { badRequest, decodePairs, queryOf, type RawQuery } from '@quorate/http';
import type { FastifyReply } from 'fastify';
import { z } from 'zod';
import { decodeUtf8, parseJson } from './json.js';
import { mediaType, parseBody, unsupportedType } from './raw-body.js';

/** Maximum number of fields in a form, including empty ones. */
const MAX_PAIRS = 100;
const PLUS = 0x2b;
const SPACE = 0x20;
const AMPERSAND = 0x26;

/** Refuses numbers with a fraction, because the original text is lost: 1.50 would be stored as 1.5. */
const JsonFields = z.record(
  z.string(),
  z.union([z.string().refine(isText), z.int(), z.boolean()]).transform(String),
);

/**
 * Adds the fields of a form or of JSON to the parameters for `@Query({ schema })`.
 * @param maxBytes default 64 KiB
 */
export function formBody(maxBytes?: number): MethodDecorator {
  return UseInterceptors({
    async intercept(context, next) {
      const reply = context.switchToHttp().getResponse<FastifyReply<{ Querystring: RawQuery }>>();
      const { request } = reply;
      const fields = await parseBody(reply, (body) => fieldsOf(body, mediaType(request)), maxBytes);
      request.query = queryOf([...Object.entries(request.query), ...fields]);
      return next.handle();
    },
  } satisfies NestInterceptor);
}

function fieldsOf(body: Uint8Array, type: string): [name: string, value: string | null][] {
  if (body.length === 0) return [];
  if (type === 'application/x-www-form-urlencoded') return decodePairs(formText(body));
  if (type === 'application/json') return Object.entries(jsonFields(body));
  throw unsupportedType(
    'Send the parameters in the query, or in a body of the type application/x-www-form-urlencoded or application/json.',
  );
}

function jsonFields(body: Uint8Array): Record<string, string> {
  const parsed = JsonFields.safeParse(parseJson(body));
  if (parsed.success) return parsed.data;
  const [name] = parsed.error.issues[0]?.path ?? [];
  throw badRequest(
    'The body must be a JSON object whose values are strings, whole numbers, true or false' +
      (name === undefined ? '.' : `. The value of '${String(name)}' is not.`),
  );
}

/** JSON can contain half of a surrogate pair as an escape. UTF-8 cannot encode that. */
function isText(value: string): boolean {
  return !/\p{Surrogate}/u.test(value);
}

/** Replaces `+` by a space in the bytes, because doing that in a string takes seconds if there are millions. */
function formText(body: Uint8Array): string {
  const bytes = new Uint8Array(body);
  let pairs = 1;
  for (let i = 0; i < bytes.length; i++) {
    if (bytes[i] === PLUS) bytes[i] = SPACE;
    else if (bytes[i] === AMPERSAND && ++pairs > MAX_PAIRS) {
      throw badRequest(`The form has more than ${MAX_PAIRS} fields.`);
    }
  }
  return decodeUtf8(bytes);
}
