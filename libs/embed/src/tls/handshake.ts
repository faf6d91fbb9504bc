import { once } from 'node:events';
import { Duplex } from 'node:stream';
import { connect, createServer, type SecureContextOptions, type TLSSocket } from 'node:tls';

const TIME_LIMIT_MS = 10_000;

/** For each side, the code of OpenSSL for why the other side does not trust it; null if it does. */
export interface Distrust {
  readonly server: string | null;
  readonly client: string | null;
}

/** Makes a TLS connection in memory. Checks no names. Rejects if the two sides cannot connect at all. */
export async function handshake(
  server: SecureContextOptions,
  client: SecureContextOptions,
): Promise<Distrust> {
  const [near, far] = duplexPair();
  const listener = createServer({ ...server, requestCert: true, rejectUnauthorized: false });
  listener.emit('connection', far);
  const dialed = connect({
    ...client,
    socket: near,
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  });
  listener.on('tlsClientError', (error) => dialed.destroy(error));
  dialed.on('error', () => undefined);
  const limit = { signal: AbortSignal.timeout(TIME_LIMIT_MS) };
  try {
    const [[accepted]] = await Promise.all([
      once(listener, 'secureConnection', limit) as Promise<[TLSSocket]>,
      once(dialed, 'secureConnect', limit),
    ]);
    accepted.destroy();
    return { server: distrustOf(dialed), client: distrustOf(accepted) };
  } finally {
    dialed.destroy();
    far.destroy();
  }
}

function distrustOf({ authorized, authorizationError }: TLSSocket): string | null {
  return authorized ? null : String(authorizationError);
}

/** `stream.duplexPair` is missing before Node.js 22.6. */
function duplexPair(): [Duplex, Duplex] {
  const sideTo = (other: 0 | 1) =>
    new Duplex({
      read: () => undefined,
      write: (bytes: Buffer, _encoding, written) => {
        setImmediate(() => {
          sides[other].push(bytes);
          written();
        });
      },
    });
  const sides: [Duplex, Duplex] = [sideTo(1), sideTo(0)];
  return sides;
}
