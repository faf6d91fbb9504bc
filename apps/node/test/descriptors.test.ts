import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { Cluster } from './cluster.js';
import { send } from './coordination-requests.js';
import { success } from './http-assertions.js';
import { NodeProcess } from './node-process.js';

it('a node with more idle clients than file descriptors still writes, takes a snapshot and reports metrics', async () => {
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
  const fresh = { connection: 'close' };
  // The connection that `fetch` has kept may be among those that were closed.
  await send(node, 'GET /version', null, fresh).catch(() => undefined);
  await success(send(node, 'PUT /kv/a', '1', fresh));
  await success(send(node, 'POST /snapshot', null, fresh));
  expect(await (await node.fetch('/metrics')).text()).toContain('connections_limit 64\n');
});
