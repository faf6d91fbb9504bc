import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';

/** A second address of this machine on Linux. A node advertises it, and listens on the same port of 127.0.0.1. */
export const proxyHost = '127.0.0.2';

/** A connection stops reading while it holds this much, like a link whose buffers are full. */
const maxHeldBytes = 4 * 2 ** 20;

export interface Link {
  readonly roundTripMs: number;
  /** For each direction of each connection. */
  readonly bytesPerSecond: number;
}

/** Puts a slow link before a port of this machine, until the test ends. */
export async function delayingProxy(port: number, link: Link): Promise<void> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (client) => {
    const node = connect({ port, host: '127.0.0.1', noDelay: true });
    for (const socket of [client, node]) {
      sockets.add(socket);
      socket.on('close', () => sockets.delete(socket));
    }
    forward(client, node, link);
    forward(node, client, link);
  });
  await once(server.listen(port, proxyHost), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
}

function forward(from: Socket, to: Socket, { roundTripMs, bytesPerSecond }: Link): void {
  /** null is the end of the connection. */
  const held: (Buffer | null)[] = [];
  let heldBytes = 0;
  let busyUntil = 0;
  // Timers may fire in another order than that of their times, so each one delivers the oldest chunk.
  const deliver = () => {
    const chunk = held.shift() ?? null;
    if (chunk === null) return void to.end();
    heldBytes -= chunk.length;
    to.write(chunk);
    if (heldBytes < maxHeldBytes) from.resume();
  };
  const hold = (chunk: Buffer | null) => {
    const now = performance.now();
    const bytes = chunk?.length ?? 0;
    busyUntil = Math.max(busyUntil, now) + (1000 * bytes) / bytesPerSecond;
    held.push(chunk);
    heldBytes += bytes;
    if (heldBytes >= maxHeldBytes) from.pause();
    setTimeout(deliver, busyUntil - now + roundTripMs / 2);
  };
  from.on('data', hold);
  from.on('close', () => hold(null));
  // A node that is stopped resets its connections.
  from.on('error', () => undefined);
}
