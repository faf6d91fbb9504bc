import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * The range starts after 10080, the last port that `fetch` and browsers refuse. It ends before the ports that
 * the system assigns to outgoing connections: such a port may be taken before a test listens on it, and a
 * client that connects to it too early may connect to itself.
 */
const range = { from: 10_081, to: 32_000 };

/**
 * A process takes a block of ports for itself: it listens on the first port of the block until it ends. So a port
 * stays free for its test while no server listens on it, for example between two starts of a node.
 */
const blockSize = 50;
const blockCount = Math.floor((range.to - range.from) / blockSize);

/** Processes begin their search at different blocks. */
let nextBlock = process.pid % blockCount;
/** The free rest of this process's newest block. */
let next = 0;
let end = 0;

export async function freePorts(count) {
  if (count >= blockSize) throw new RangeError(`At most ${blockSize - 1} ports, not ${count}`);
  for (;;) {
    if (next + count > end) await takeBlock();
    const first = next;
    next += count;
    const ports = Array.from({ length: count }, (_, i) => first + i);
    const free = await Promise.all(ports.map(isFree));
    if (free.every(Boolean)) return first;
  }
}

export async function listenOnFreePort(server) {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server.address().port;
}

async function takeBlock() {
  for (let tries = 0; tries < blockCount; tries++) {
    const first = range.from + nextBlock * blockSize;
    nextBlock = (nextBlock + 1) % blockCount;
    const server = await listen(first);
    if (!server) continue;
    // It does not keep the process alive.
    server.unref();
    next = first + 1;
    end = first + blockSize;
    return;
  }
  throw new Error(`No free ports between ${range.from} and ${range.to}`);
}

async function isFree(port) {
  const server = await listen(port);
  if (server) await new Promise((resolve) => server.close(resolve));
  return server !== undefined;
}

/** Returns the listening server, or undefined if the port is in use. */
function listen(port) {
  const server = createServer();
  return new Promise((resolve) => {
    server.once('error', () => resolve(undefined));
    server.listen(port, '127.0.0.1', () => resolve(server));
  });
}
