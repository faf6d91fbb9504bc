import { eventually } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { NodeProcess } from '@quorate/test-kit/clusters/node-process';
import { olderProgram } from '@quorate/test-kit/clusters/older-program';
import { expect, it } from 'vitest';
import { Writers } from './writers.js';

const older = await olderProgram();

/** 127.0.0.1 as one number. A node takes it for a host name on the network, but the test opens no port to the network. */
const host = '2130706433';
const open = {
  HTTP_HOST: host,
  RAFT_HOST: host,
  HTTP_ADVERTISE_HOST: '127.0.0.1',
  RAFT_ADVERTISE_HOST: '127.0.0.1',
};
/** The previous release accepts it too, so operators can set it before they upgrade. */
const consent = { QUORATE_INSECURE: 'on' };

it('the upgrade of an open cluster stops at its first node, keeps the quorum, and continues with the setting in the error', async () => {
  await using cluster = await Cluster.prepare(NodeProcess, 3, open);
  const { nodes } = cluster;
  const first = nodes[0]!;
  const current = first.program;
  for (const node of nodes) node.program = older;
  await Promise.all(nodes.map((node) => node.start(consent)));
  await cluster.form();
  await using writers = new Writers(nodes);

  for (const node of nodes) {
    await writers.makeProgress();
    expect(await node.end('SIGTERM'), node.output).toMatchObject({ code: 0 });
    node.program = current;
    if (node === first) {
      await expect(node.start()).rejects.toThrow(/HTTP_HOST.*RAFT_HOST.*set QUORATE_INSECURE=on/s);
      expect(await node.exit).toMatchObject({ code: 1 });
      await writers.makeProgress();
    }
    await node.start(consent);
    await eventually(() => success(node.fetch('/health/ready')));
  }
  await writers.makeProgress();
  await writers.stopAndExpectEachWriteOnce();
});
