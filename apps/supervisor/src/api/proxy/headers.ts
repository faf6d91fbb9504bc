import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { Writable } from 'node:stream';
import { pageTokenHeader } from '@quorate/contract';
import type { Target } from '../../fleet/fleet.js';
import { type Login, tokenOfPage, withoutLogin } from '../login.js';

/** These response headers describe one connection, so they are not passed on. */
const connectionHeaders = ['connection', 'keep-alive', 'transfer-encoding'];
/**
 * These request headers describe the page, so they are not passed on. `Authorization` and `Cookie`
 * may hold the login of a reverse proxy.
 */
const pageHeaders = ['origin', 'referer', 'authorization', 'cookie', pageTokenHeader];
/**
 * The only response headers that a joined member may set. With others, such as `Location`, it could
 * make the dashboard send a request to a node that gets the supervisor's token.
 */
const harmlessHeader =
  /^(allow|cache-control|content-(disposition|encoding|length|type)|etag|quorate-.+|retry-after)$/;
/** A joined member is an unknown program, so its responses get no access to this origin. */
const sandbox = {
  'content-security-policy': "sandbox; default-src 'none'; frame-ancestors 'none'",
};

/**
 * The headers that a node gets. The supervisor has checked the page's origin, and sends the request
 * as a program, so the node does not have to know the page. A logged-in browser's request without
 * a token gets the supervisor's token, unless it goes to a joined member.
 * @param client ends when the login does, if it has got that token
 */
export function requestHeaders(
  { url, kind }: Target,
  headers: IncomingHttpHeaders,
  login: Login,
  client: Writable,
): IncomingHttpHeaders {
  const kept = Object.entries(withoutLogin(headers)).filter(
    ([name]) => !pageHeaders.includes(name) && !name.startsWith('sec-fetch-'),
  );
  // A long-polling session outlives its requests, so it could not be ended with the login.
  const mayBorrow = kind !== 'joined' && !url.searchParams.has('transport', 'polling');
  const sent = tokenOfPage(headers) ?? (mayBorrow ? login.lend(headers, client) : null);
  return {
    ...(sent !== null && { authorization: `Bearer ${sent}` }),
    ...Object.fromEntries(kept),
    host: url.host,
    'user-agent': 'quorate',
  };
}

/** The headers of a node's response that the browser gets. */
export function responseHeaders({ kind }: Target, headers: IncomingHttpHeaders) {
  const isJoined = kind === 'joined';
  const kept = Object.entries(headers).filter(([name]) =>
    isJoined ? harmlessHeader.test(name) : !connectionHeaders.includes(name),
  );
  return { ...(isJoined && sandbox), ...Object.fromEntries(kept) };
}

/** A browser would take a node's 401 for a rejection of the reverse proxy's password. */
export function responseStatus(
  { headers }: IncomingMessage,
  { statusCode = 502 }: IncomingMessage,
): number {
  return statusCode === 401 && /^basic /i.test(headers.authorization ?? '') ? 403 : statusCode;
}
