import { once } from 'node:events';
import { createServer, type IncomingMessage, request, type Server } from 'node:http';
import { createServer as createTlsServer, Server as TlsServer } from 'node:https';
import { type AddressInfo, connect } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';

const folder = /^\/quorate/;
const challenge = 'Basic realm="proxy"';

interface ProxyOptions {
  /** `user:password` that each request must have, as with `auth_basic` of nginx. */
  readonly login?: string;
  /** With these, the proxy terminates TLS. */
  readonly tls?: { readonly cert: Buffer; readonly key: Buffer };
}

/** Serves everything of another local server below the path /quorate/, as a web server in front of it does. */
export class ReverseProxy {
  /** Paths for which it passes no WebSockets on. */
  refusedSockets: RegExp | null = null;
  /** Paths to which it responds with 404. They include the folder and the query. */
  missingPaths: RegExp | null = null;
  /** Its response to everything once the login has expired. */
  expiredLogin: 302 | 401 | 403 | null = null;
  /** Whether it redirects the folder to its index.html. */
  redirectsIndex = false;

  readonly #sockets: Duplex[] = [];

  private constructor(private readonly server: Server) {}

  /** @param ports several ones take turns, as behind a load balancer */
  static async start(
    ports: number | readonly number[],
    { login, tls }: ProxyOptions = {},
  ): Promise<ReverseProxy> {
    const all = [ports].flat();
    let turn = 0;
    const nextPort = () => all[turn++ % all.length] ?? 0;
    const isRefused = ({ headers }: IncomingMessage) =>
      login !== undefined && headers.authorization !== `Basic ${btoa(login)}`;
    const pathOf = ({ url = '' }: IncomingMessage) => url.replace(folder, '');
    const server: Server = tls ? createTlsServer(tls) : createServer();
    server.on('request', (incoming, response) => {
      if (proxy.expiredLogin) {
        response.writeHead(proxy.expiredLogin, { location: '/login' }).end();
        return;
      }
      if (proxy.missingPaths?.test(incoming.url ?? '')) {
        response.writeHead(404).end();
        return;
      }
      if (proxy.redirectsIndex && pathOf(incoming) === '/') {
        response.writeHead(302, { location: 'index.html' }).end();
        return;
      }
      if (isRefused(incoming)) {
        response.writeHead(401, { 'www-authenticate': challenge }).end();
        return;
      }
      const { method, headers } = incoming;
      const target = {
        host: '127.0.0.1',
        port: nextPort(),
        method,
        path: pathOf(incoming),
        headers,
      };
      const outgoing = request(target, (answer) => {
        response.writeHead(answer.statusCode ?? 502, answer.headers);
        answer.pipe(response);
      });
      outgoing.on('error', () => response.destroy());
      incoming.pipe(outgoing);
    });
    const proxy = new ReverseProxy(server);
    server.on('upgrade', (incoming, socket) => {
      proxy.#sockets.push(socket);
      if (isRefused(incoming)) {
        socket.end(`HTTP/1.1 401 Unauthorized\r\nwww-authenticate: ${challenge}\r\n\r\n`);
        return;
      }
      if (proxy.expiredLogin || proxy.refusedSockets?.test(pathOf(incoming))) {
        socket.end('HTTP/1.1 400 Bad Request\r\n\r\n');
        return;
      }
      const upstream = connect(nextPort(), '127.0.0.1');
      const headers = Object.entries(incoming.headers).map(
        ([name, value]) => `${name}: ${String(value)}`,
      );
      upstream.write([`GET ${pathOf(incoming)} HTTP/1.1`, ...headers, '', ''].join('\r\n'));
      pipeline(socket, upstream, socket, () => undefined);
    });
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return proxy;
  }

  get url(): string {
    const scheme = this.server instanceof TlsServer ? 'https' : 'http';
    return `${scheme}://127.0.0.1:${(this.server.address() as AddressInfo).port}/quorate/`;
  }

  closeSockets(): void {
    for (const socket of this.#sockets.splice(0)) socket.destroy();
  }

  async stop(): Promise<void> {
    this.server.closeAllConnections();
    this.server.close();
    this.closeSockets();
    await once(this.server, 'close');
  }
}
