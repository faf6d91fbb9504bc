import type { IncomingMessage } from 'node:http';
import { connect as connectTcp, isIP } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import type { Target } from '../../fleet/fleet.js';
import type { Login } from '../login.js';
import { requestHeaders } from './headers.js';

/** Repeats a WebSocket request at a node, and passes on everything that either side sends. */
export function forwardSocket(
  { method = 'GET', headers }: IncomingMessage,
  client: Duplex,
  head: Buffer,
  target: Target,
  login: Login,
): void {
  const { hostname, protocol, pathname, search } = target.url;
  const host = hostname.replace(/^\[(.*)\]$/, '$1');
  const isSecure = protocol === 'https:';
  const port = Number(target.url.port) || (isSecure ? 443 : 80);
  // TLS does not allow an IP address as the name of a server.
  const named = isIP(host) === 0 && { servername: host };
  const node = isSecure ? connectTls({ host, port, ...named }) : connectTcp(port, host);
  const lines = Object.entries(requestHeaders(target, headers, login, client)).map(
    ([name, value]) => `${name}: ${String(value)}\r\n`,
  );
  node.write(`${method} ${pathname}${search} HTTP/1.1\r\n${lines.join('')}\r\n`);
  node.write(head);
  const ended = () => undefined;
  pipeline(client, node, ended);
  pipeline(node, client, ended);
}
