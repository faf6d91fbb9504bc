import { IncomingMessage } from 'node:http';

/** The paths of the WebSockets of this server, or of a node for which the supervisor passes them on. */
const socketPath = /^(?:\/nodes\/[^/]+)?\/socket\.io\/|^\/channel$/;

/**
 * A request to a server that also has socket.io. If a client offers any upgrade, Node.js hands the connection over
 * and sends no answer. Java's HttpClient and `curl --http2` offer an upgrade to HTTP/2 with ordinary requests,
 * which a server may ignore. So only our own WebSockets count as upgrades here.
 */
export class WebRequest extends IncomingMessage {
  /** Not a `#field`, because the constructor of the base class already sets `upgrade`. */
  protected offersUpgrade: unknown;

  /** Node.js sets this when a client offers any upgrade, and hands the connection over if it reads true. */
  get upgrade(): boolean {
    return (
      this.offersUpgrade === true &&
      this.headers.upgrade?.toLowerCase() === 'websocket' &&
      socketPath.test(this.url ?? '')
    );
  }

  set upgrade(isOffered: unknown) {
    this.offersUpgrade = isOffered;
  }
}
