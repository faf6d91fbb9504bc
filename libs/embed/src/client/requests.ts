import type { HttpRequest } from '@quorate/client';
import { checked } from '@quorate/http';
import type { z } from 'zod';

// A request is checked by the schemas of REST, in the form in which it would arrive there.

/** @throws HttpError 400 */
export function queryIn<T>({ query = {} }: HttpRequest, schema: z.ZodType<T>): T {
  const given: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(query)) {
    const texts = [value ?? []].flat().map(String);
    if (texts.length > 0) given[name] = texts.length === 1 ? texts[0] : texts;
  }
  return checked(given, schema);
}

/** A copy. */
export function bytesIn({ body }: HttpRequest): Uint8Array {
  return typeof body === 'string' ? Buffer.from(body) : Uint8Array.from(body ?? []);
}

/** JSON has no fields with the value undefined. */
export function withoutUndefined(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutUndefined);
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  return Object.fromEntries(fields.map(([name, field]) => [name, withoutUndefined(field)]));
}
