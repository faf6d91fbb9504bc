import { once } from 'node:events';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';

/** Starts a proxy that refuses a body above `maxBytes` with the status 413 and passes on no WebSocket, as nginx does. Returns its URL. */
export async function smallProxy(target: string, maxBytes: number): Promise<string> {
  const server = createServer((incoming, outgoing) => {
    const passOn = (body: Buffer) => {
      if (body.length > maxBytes) return outgoing.writeHead(413).end('<h1>Too large</h1>');
      const { method, url = '' } = incoming;
      const headers = { ...incoming.headers, connection: 'close' };
      const passed = request(target + url, { method, headers, agent: false }, (answer) => {
        outgoing.writeHead(answer.statusCode!, answer.headers).flushHeaders();
        answer.pipe(outgoing);
      });
      outgoing.on('close', () => passed.destroy());
      return passed.on('error', () => outgoing.destroy()).end(body);
    };
    buffer(incoming).then(passOn, () => outgoing.destroy());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}
