import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { hasIpv6, useDualLocalhost } from '@quorate/test-kit/dual-localhost';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket } from 'ws';

async function occupy(port: number, host: string): Promise<void> {
  const server = createServer();
  onTestFinished(() => void server.close());
  await once(server.listen(port, host), 'listening');
}

describe.runIf(hasIpv6)('with HTTP_HOST=localhost, a node', () => {
  beforeEach(useDualLocalhost);

  it.each([
    ['127.0.0.1', '127.0.0.1'],
    ['::1', '[::1]'],
  ])(
    'serves and counts HTTP and WebSockets on %s, and frees it when it stops',
    async (host, urlHost) => {
      await using cluster = await Cluster.prepare(HostedNode, 1);
      const [node] = cluster.nodes as [HostedNode];
      await node.start({ HTTP_HOST: 'localhost' });
      const sockets = ['channel', 'socket.io/?EIO=4&transport=websocket'].map(
        (path) => new WebSocket(`ws://${urlHost}:${node.httpPort}/${path}`),
      );
      await Promise.all(sockets.map((socket) => once(socket, 'open')));
      const send = (line: string) =>
        text(connect(node.httpPort, host).end(`${line} HTTP/1.1\r\nhost: localhost\r\n\r\n`));
      expect(await send('GET /metrics')).toMatch(/^quorate_client_connections 3$/m);
      expect(await send('POST /bootstrap')).toMatch(/^HTTP\/1\.1 200 /);

      const closed = sockets.map((socket) => once(socket, 'close'));
      await node.stop();
      await Promise.all([occupy(node.httpPort, host), ...closed]);
    },
  );

  it('starts although its second address is unavailable', async () => {
    await using cluster = await Cluster.prepare(HostedNode, 1);
    const [node] = cluster.nodes as [HostedNode];
    await occupy(node.httpPort, '::1');
    await node.start({ HTTP_HOST: 'localhost' });
    expect((await fetch(`http://127.0.0.1:${node.httpPort}/status`)).ok).toBe(true);
  });
});
