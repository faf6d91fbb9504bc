import type { Socket } from 'node:net';
import { createServer } from 'node:tls';
import type { TLSSocket } from 'node:tls';
import { frameOf } from '../frame.js';
import { encodeAnswer } from '../handshake.js';
import { HTTP_REQUEST, httpRejection, looksLikeHttpRequest } from '../stray-http.js';
import { describeSystemError, looksLikeTls, NOT_TLS } from '../system-error.js';
import type { TlsIdentity } from './tls-identity.js';

export interface TlsHandshakeOwner {
  secured(socket: TLSSocket): void;
  failed(reason: string): void;
}

/** The listening side of a TLS handshake. It succeeds or fails within `handshakeMs`. */
export class TlsHandshake {
  private readonly timer: NodeJS.Timeout;
  private ended = false;

  constructor(
    private readonly socket: Socket,
    private readonly identity: TlsIdentity,
    handshakeMs: number,
    private readonly owner: TlsHandshakeOwner,
  ) {
    this.timer = setTimeout(
      () => this.close(`no TLS handshake within ${handshakeMs} ms`),
      handshakeMs,
    );
    socket.on('error', (error) => this.close(describeSystemError(error)));
    socket.on('close', () => this.close('the connection closed'));
    socket.once('data', (start: Buffer) => this.begin(start));
  }

  close(reason: string): void {
    this.end(() => {
      this.owner.failed(reason);
      this.socket.destroy();
    });
  }

  private begin(start: Buffer): void {
    const { socket, owner, identity } = this;
    if (looksLikeHttpRequest(start)) return this.reject(httpRejection, HTTP_REQUEST);
    if (!looksLikeTls(start)) {
      const refusal = {
        code: 'tls-mismatch',
        message: 'the node there uses TLS, and this node does not',
      };
      return this.reject(frameOf(encodeAnswer({ refusal })), NOT_TLS);
    }
    socket.pause();
    socket.unshift(start);
    // A new server for each connection uses the current certificates and resumes no TLS session.
    const server = createServer(identity.serverOptions());
    server.on('secureConnection', (secured) => this.end(() => owner.secured(secured)));
    server.on('tlsClientError', (error) => this.close(describeSystemError(error)));
    server.emit('connection', socket);
  }

  private reject(response: Buffer, reason: string): void {
    this.end(() => this.owner.failed(reason));
    this.socket.write(response);
    this.socket.destroySoon();
  }

  private end(report: () => void): void {
    if (this.ended) return;
    this.ended = true;
    clearTimeout(this.timer);
    report();
  }
}
