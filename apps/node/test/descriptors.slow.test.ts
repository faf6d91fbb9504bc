import { once } from 'node:events';
import { type IncomingMessage, request } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { expect, it, onTestFinished } from 'vitest';

it('a node with more idle clients than file descriptors still writes, takes a snapshot, reports its limit, and stops cleanly at SIGTERM', async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 1);
  const node = cluster.nodes[0]!;
  node.launcher = ['sh', '-c', 'ulimit -n 128 && exec "$@"', 'sh'];
  await node.start();
  await cluster.form();
  for (let i = 0; i < 200; i++) {
    const socket = connect(node.httpPort, '127.0.0.1').on('error', () => undefined);
    onTestFinished(() => void socket.destroy());
    await once(socket, 'connect');
  }
  // `fetch` may use a connection that it has kept, and that the node has closed to make room.
  const ask = async (method: string, path: string) => {
    const sent = request(node.url + path, { method, agent: false }).end();
    const [answer] = (await once(sent, 'response')) as [IncomingMessage];
    const body = await text(answer);
    expect(answer.statusCode, body).toBe(200);
    return body;
  };
  await ask('PUT', '/kv/a');
  await ask('POST', '/snapshot');
  expect(await ask('GET', '/metrics')).toContain('connections_limit 64\n');
  await eventually(() => expect(node.output).toMatch(/WARN .* 64 client connections.*ulimit -n/));
  // If a connection delayed the stop, the exit code would be 1.
  expect(await node.end('SIGTERM')).toEqual({ code: 0, signal: null });
  expect(node.output).toContain('stopped');
});
