import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { pageTokenHeader } from '@quorate/contract';
import { digestOf, errorBody, HttpError } from '@quorate/http';
import type { ClientToken } from '@quorate/system';
import type { FastifyInstance } from 'fastify';

/** The name ends with the page's host and port, because a browser shares cookies between all ports of a host. */
const loginCookie = /(?<=(?:^|; *)quorate-login-[\w-]*=)\w+/g;

/** Decides who may act with the server's access token: the browsers that have opened its login link. */
export class Login {
  readonly #secret = randomBytes(24).toString('hex');

  /** @param token null if the server has none. Then nobody needs to log in */
  constructor(private readonly token: ClientToken) {}

  /** The address that users open: the login link, or without a token, the dashboard itself. */
  linkTo(dashboardUrl: string): string {
    return this.token === null ? dashboardUrl : `${dashboardUrl}/login?secret=${this.#secret}`;
  }

  /** The server's token, if it is lent to the sender of these headers. */
  lentToken({ cookie = '' }: IncomingHttpHeaders): string | null {
    const hasLoggedIn = cookie.match(loginCookie)?.some((one) => isSame(one, this.#secret));
    return hasLoggedIn === true ? this.#currentToken() : null;
  }

  /** Whether the sender may control the node processes and read their output, which no node can check. */
  isTrusted(headers: IncomingHttpHeaders): boolean {
    const token = this.#currentToken();
    if (token === null || this.lentToken(headers) !== null) return true;
    return isSame(tokenOfPage(headers) ?? '', token);
  }

  /** @throws HttpError 403 unless the sender `isTrusted` */
  checkTrusted(headers: IncomingHttpHeaders): void {
    if (this.isTrusted(headers)) return;
    throw forbidden(
      "Open the login link that the dashboard server has printed, or send that server's token as 'Authorization: Bearer TOKEN'. Nothing was changed.",
    );
  }

  /**
   * The redirect takes the secret out of the address bar. It is relative, and the cookie has no `Path`, so both keep the
   * folder of a reverse proxy.
   */
  addRoute(app: FastifyInstance): void {
    app.get<{ Querystring: { secret?: unknown } }>('/login', ({ query, headers, host }, reply) => {
      if (!isSame(String(query.secret), this.#secret)) {
        throw forbidden(
          'This login link is not valid. Open the link that the dashboard server has printed at its latest start.',
        );
      }
      const cookie = `quorate-login-${host.replaceAll(/\W/g, '-')}=${this.#secret}`;
      const secure = headers['x-forwarded-proto'] === 'https' ? '; Secure' : '';
      return reply
        .header('set-cookie', `${cookie}; HttpOnly; SameSite=Strict${secure}`)
        .header('cache-control', 'no-store')
        .redirect('./');
    });
  }

  #currentToken(): string | null {
    return typeof this.token === 'function' ? this.token() : this.token;
  }
}

/** The token that the sender has supplied itself. */
export function tokenOfPage(headers: IncomingHttpHeaders): string | undefined {
  const { [pageTokenHeader]: token, authorization = '' } = headers;
  return typeof token === 'string' ? token : /^bearer\b *(.*)$/i.exec(authorization)?.[1];
}

function isSame(given: string, secret: string): boolean {
  return timingSafeEqual(digestOf(given), digestOf(secret));
}

function forbidden(message: string): HttpError {
  return new HttpError(403, errorBody('forbidden', message));
}
