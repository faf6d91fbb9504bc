import { maxKeyBytes } from '@quorate/contract';
import type { RawQuery } from '@quorate/http';
import type { FastifyRequest } from 'fastify';

/** What a request is aimed at. The other parameters of a refused one are unchecked: values, secrets or padding. */
const targets = ['key', 'name', 'prefix', 'all', 'to', 'nodeId'];
const MAX_INVALID_BYTES = 1000;
const MAX_LISTED_KEYS = 10;

/**
 * Describes a request as the node has understood it. Each part is shortened on its own, so padding in one part cannot
 * push another out of the line.
 * @param status of the answer
 */
export function describeRequest(request: FastifyRequest, status: number): string {
  const isRefused = status === 400 || status === 403;
  const query = Object.entries(request.query as RawQuery)
    .filter(([name]) => (isRefused ? targets.includes(name) : name !== '_'))
    .map(([name, value]) => `${word(name)}=${word(String(value))}`)
    .join('&');
  return `${routeOf(request)}${query && `?${query}`} ${bodyOf(request, status)}`.trimEnd();
}

export function describeRemoval(request: FastifyRequest, keys: readonly string[]): string {
  const listed = keys.slice(0, MAX_LISTED_KEYS).map(word).join(' ');
  const rest = keys.length > MAX_LISTED_KEYS ? ' …' : '';
  return `${routeOf(request)} removes ${keys.length} keys (${listed}${rest})`;
}

function routeOf({ method, routeOptions: { url = '' }, params }: FastifyRequest): string {
  const values = params as Readonly<Record<string, string>>;
  return `${method} ${url.replace(/:\w+|\*/g, (name) => word(values[name.replace(':', '')] ?? ''))}`;
}

/** The fields of a form are in the query. */
function bodyOf({ body, rawBody }: FastifyRequest, status: number): string {
  if (status === 400) return rawBody?.toString('utf8', 0, MAX_INVALID_BYTES) ?? '';
  if (status === 403 || body === undefined) return '';
  return JSON.stringify(body, (_name, value: unknown) =>
    typeof value === 'string' ? shortened(value) : value,
  );
}

/** Without spaces and separators, a user's text cannot look like another part of the line. */
function word(text: string): string {
  return shortened(text).replace(/[\s%&?]/g, encodeURIComponent);
}

function shortened(text: string): string {
  return text.length > maxKeyBytes ? `${text.slice(0, maxKeyBytes)}…` : text;
}
