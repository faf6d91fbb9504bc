import { DeleteQuery, maxKeyBytes } from '@quorate/contract';
import { parseQuery, type RawQuery } from '@quorate/http';
import type { Route } from '@quorate/services/routes';
import { z } from 'zod';
import { hasBody, JsonFields, mediaType, readTinyBody } from './bodies.js';
import { ParsesBody } from './body.guard.js';

const parsers = new Map<string, (text: string) => unknown>([
  ['application/x-www-form-urlencoded', parseQuery],
  ['application/json', JSON.parse],
]);

/** For a route that otherwise ignores its body: dropping a fence there would let a former lock holder write. */
export function fenceInBody({ query }: Route): MethodDecorator | undefined {
  if (!(query instanceof z.ZodObject && 'token' in query.shape)) return undefined;
  const names = ['lock', 'token'].filter((name) => name in query.shape);
  return ParsesBody(async (request) => {
    if (!hasBody(request)) return;
    const body = await readTinyBody(request);
    const given = request.query as RawQuery;
    if (names.some((name) => name in given)) return;
    try {
      const fields = parsers.get(mediaType(request))?.(new TextDecoder().decode(body)) as RawQuery;
      const fence = JsonFields.parse(Object.fromEntries(names.map((name) => [name, fields[name]])));
      const { lock } = DeleteQuery.parse(fence);
      if (lock !== '' && Buffer.byteLength(lock ?? '') <= maxKeyBytes) Object.assign(given, fence);
    } catch {
      // A body without a complete, valid fence is no reason to reject the request.
    }
  });
}
