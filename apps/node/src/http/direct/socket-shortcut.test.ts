import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { devNull } from 'node:os';
import { text } from 'node:stream/consumers';
import { TLSSocket } from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { takeShortcut } from './socket-shortcut.js';

/** More than a connection buffers while its client reads nothing. */
const large = '0123456789\u00ff'.repeat(1_500_000);

/** Both ends of a new connection. */
async function connection(): Promise<{ client: Socket; socket: Socket }> {
  const server = createServer({ allowHalfOpen: true }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1').setEncoding('latin1');
  const [[socket]] = await Promise.all([
    once(server, 'connection') as Promise<[Socket]>,
    once(client, 'connect'),
  ]);
  onTestFinished(() => {
    client.destroy();
    socket.destroy();
    server.close();
  });
  return { client, socket };
}

/** A connection whose shortcut takes all reads except `refused`. */
async function withShortcut() {
  const { client, socket } = await connection();
  const offered: string[] = [];
  const write = takeShortcut(socket, (bytes) => {
    offered.push(String(bytes));
    return String(bytes) !== 'refused';
  });
  if (write === null) {
    throw new Error(
      `Node.js ${process.version} has no shortcut. Check LAST_TESTED_NODE and the internals in socket-shortcut.ts.`,
    );
  }
  const send = async (piece: string) => {
    const expected = socket.bytesRead + piece.length;
    client.write(piece);
    await vi.waitUntil(() => socket.bytesRead === expected, { interval: 1, timeout: 60_000 });
  };
  return { client, socket, offered, write, send };
}

it('this version of Node.js reads and writes a socket without its stream', async () => {
  const { client, socket, offered, write, send } = await withShortcut();
  const streamWrite = vi.spyOn(socket, 'write');
  await send('a long request');
  await send('short');
  expect(write('answer', 'latin1')).toBe(true);
  socket.end();
  expect(await text(client)).toBe('answer');
  expect(await text(socket)).toBe('');
  expect(offered).toEqual(['a long request', 'short']);
  expect(streamWrite).not.toHaveBeenCalled();
});

it('refused bytes and all later ones reach the stream unchanged, whatever other sockets read meanwhile', async () => {
  const [one, other] = [await withShortcut(), await withShortcut()];
  await one.send('taken');
  await one.send('refused');
  await other.send('from another client');
  one.client.end(large, 'latin1');
  expect((await text(one.socket.setEncoding('latin1'))) === `refused${large}`).toBe(true);
  expect(one.offered).toEqual(['taken', 'refused']);
});

it('an answer that the kernel takes only in part arrives whole', async () => {
  const { client, socket, write } = await withShortcut();
  expect(write(large, 'latin1')).toBe(false);
  socket.end();
  expect((await text(client)) === large).toBe(true);
});

it('an answer does not overtake bytes that wait in the stream', async () => {
  const { client, socket, write } = await withShortcut();
  socket.cork();
  socket.write('first ');
  write('second', 'latin1');
  socket.end();
  expect(await text(client)).toBe('first second');
});

it('an answer for a closed socket is not written to its former descriptor', async () => {
  const { socket, write } = await withShortcut();
  const { fd } = Reflect.get(socket, '_handle') as { fd: number };
  socket.destroy();
  // Each new file gets the lowest free descriptor.
  const opened: number[] = [];
  onTestFinished(() => opened.forEach((one) => closeSync(one)));
  while ((opened.at(-1) ?? -1) < fd) opened.push(openSync(devNull, 'w'));
  expect(write('answer', 'latin1')).toBe(false);
});

it('a write to a broken connection is an error of the socket, and does not throw', async () => {
  const { client, socket, write } = await withShortcut();
  const failed = once(socket, 'error');
  client.resetAndDestroy();
  write('answer', 'latin1');
  expect(String(await failed)).toMatch(/EPIPE|ECONNRESET/);
});

it('each read and each write restarts the timeout of the socket', async () => {
  const { client, socket, write } = await withShortcut();
  await once(socket.setTimeout(1), 'timeout');
  client.write('request');
  await expect(once(socket, 'timeout')).resolves.toEqual([]);
  write('answer', 'latin1');
  await expect(once(socket, 'timeout')).resolves.toEqual([]);
});

it('a socket with TLS gets no shortcut, which would bypass the encryption', async () => {
  const { socket } = await connection();
  expect(takeShortcut(new TLSSocket(socket, { isServer: true }), () => true)).toBeNull();
});

it('a socket without the expected internals gets no shortcut, and works as a stream', async () => {
  const { client, socket } = await connection();
  Object.assign(Reflect.get(socket, '_handle') as object, { useUserBuffer: undefined });
  expect(takeShortcut(socket, () => true)).toBeNull();
  client.end('request');
  expect(await text(socket)).toBe('request');
});
