import { must } from '../error.js';
import type { HttpRequest } from '../http/endpoint.js';
import { warnOfUnknownFields } from './check-options.js';
import { warnOnce } from './warn-once.js';

const fields: readonly (keyof HttpRequest)[] = [
  'method',
  'path',
  'query',
  'headers',
  'body',
  'json',
];

/** @throws QuorateError `invalid-argument` */
export function checkRequest(request: HttpRequest): void {
  const { path, body = null, json } = { ...request };
  must(typeof path === 'string', "A request must be an object such as { path: '/status' }.");
  must(path.startsWith('/'), 'The path must begin with a slash.');
  must(
    body === null || Object.getPrototypeOf(body) !== Object.prototype,
    'The body of a request must be text or bytes. Pass an object as json.',
  );
  if (body !== null && json !== undefined) warnOnce('A request with json ignores its body.');
  warnOfUnknownFields('A request', request, fields);
}
