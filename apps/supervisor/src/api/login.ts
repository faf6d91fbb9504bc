import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import type { Writable } from 'node:stream';
import { loginHeader, loginProtocol, pageTokenHeader } from '@quorate/contract';
import { errorBody, HttpError } from '@quorate/http';
import { digestOf } from '@quorate/settings';
import type { ClientToken } from '@quorate/system';
import type { FastifyInstance } from 'fastify';
import { loginPage } from './login-page.js';

const protocolHeader = 'sec-websocket-protocol';

/** How often the token's file is checked while no request arrives. */
const checkMs = 1000;

/**
 * Decides who may act with the server's access token: the browsers that have opened its login link.
 * A link belongs to one token, so a rotation also locks out those who have a leaked link.
 */
export class Login {
  #lent: { readonly token: string | null; readonly secret: string } | undefined;
  #onNewLink: (() => void) | undefined;
  readonly #borrowers = new Set<Writable>();

  /** @param token null if the server has none. Then nobody needs to log in */
  constructor(private readonly token: ClientToken) {}

  /** Calls the listener whenever a change of the token has ended the previous link. */
  onNewLink(listener: () => void): void {
    this.#onNewLink = listener;
    setInterval(() => this.#current(), checkMs).unref();
  }

  /** The address that users open: the login link, or without a token, the dashboard itself. */
  linkTo(dashboardUrl: string): string {
    const { token, secret } = this.#current();
    return token === null ? dashboardUrl : `${dashboardUrl}/login#secret=${secret}`;
  }

  /**
   * The server's token, if the sender of these headers has logged in. A node may go on accepting a
   * former token, so a change of the token destroys the borrower.
   * @param borrower the sender's socket, or the response to its request
   */
  lend(headers: IncomingHttpHeaders, borrower: Writable): string | null {
    const token = this.#tokenFor(headers);
    if (token === null) return null;
    // A proxied socket already has as many `close` listeners as Node.js allows without a warning.
    for (const earlier of this.#borrowers) if (earlier.destroyed) this.#borrowers.delete(earlier);
    this.#borrowers.add(borrower);
    return token;
  }

  /** Whether the sender may control the node processes and read their output, which no node can check. */
  isTrusted(headers: IncomingHttpHeaders): boolean {
    const { token } = this.#current();
    if (token === null || this.#tokenFor(headers) !== null) return true;
    return isSame(tokenOfPage(headers) ?? '', token);
  }

  /** @throws HttpError 403 unless the sender `isTrusted` */
  checkTrusted(headers: IncomingHttpHeaders): void {
    if (this.isTrusted(headers)) return;
    throw forbidden(
      "Open the login link that the dashboard server has printed, or send that server's token as 'Authorization: Bearer TOKEN'. Nothing was changed.",
    );
  }

  /** The page of the login link, and the request with which that page checks its secret. */
  addRoutes(app: FastifyInstance): void {
    app.get('/login', (_request, reply) => reply.type('text/html').send(loginPage));
    app.get('/api/login', ({ headers }, reply) => {
      if (this.#tokenFor(headers) === null) {
        throw forbidden(
          'This login link is not valid. Open the last link that the dashboard server has printed.',
        );
      }
      return reply.code(204).header('cache-control', 'no-store').send();
    });
  }

  #tokenFor(headers: IncomingHttpHeaders): string | null {
    const { token, secret } = this.#current();
    const ofSocket = protocolsIn(headers).find(isLogin)?.slice(loginProtocol.length);
    return isSame(String(headers[loginHeader] ?? ofSocket), secret) ? token : null;
  }

  #current() {
    const token = typeof this.token === 'function' ? this.token() : this.token;
    const before = this.#lent;
    if (before?.token === token) return before;
    const lent = (this.#lent = { token, secret: randomBytes(24).toString('hex') });
    for (const borrower of this.#borrowers) borrower.destroy();
    if (before !== undefined) this.#onNewLink?.();
    return lent;
  }
}

/** The token that the sender has supplied itself. */
export function tokenOfPage(headers: IncomingHttpHeaders): string | undefined {
  const { [pageTokenHeader]: token, authorization = '' } = headers;
  return typeof token === 'string' ? token : /^bearer\b *(.*)$/i.exec(authorization)?.[1];
}

/** The headers that a node may see. It could act with the server's token if it knew the secret. */
export function withoutLogin(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const others = Object.fromEntries(
    Object.entries(headers).filter(([name]) => name !== loginHeader && name !== protocolHeader),
  );
  const protocols = protocolsIn(headers).filter((protocol) => !isLogin(protocol));
  return protocols.length === 0 ? others : { ...others, [protocolHeader]: protocols.join(', ') };
}

function protocolsIn(headers: IncomingHttpHeaders): string[] {
  return headers[protocolHeader]?.match(/[^\s,]+/g) ?? [];
}

function isLogin(protocol: string): boolean {
  return protocol.startsWith(loginProtocol);
}

function isSame(given: string, secret: string): boolean {
  return timingSafeEqual(digestOf(given), digestOf(secret));
}

function forbidden(message: string): HttpError {
  return new HttpError(403, errorBody('forbidden', message));
}
