import { cp } from 'node:fs/promises';
import { expect, it } from 'vitest';
import { freePorts, until } from '../../../tools/test-kit/index.mjs';
import { Cluster } from './cluster.js';
import { quickElections } from './cluster-node.js';
import { HostedNode } from './hosted-node.js';
import { success } from './http-assertions.js';

it('members find each other by the list of initial members if all of them have new addresses', async () => {
  await using before = await Cluster.start(HostedNode, 3);
  await success(before.nodes[0]!.fetch('/set?key=a&value=kept'));
  await Promise.all(before.nodes.map((node) => node.stop()));

  const port = await freePorts(3);
  const list = before.nodes.map(({ id }, i) => `${id}=127.0.0.1:${port + i}`).join(',');
  const moved = (i: number) => {
    const { id, httpPort, volumeDir } = before.nodes[i]!;
    const location = { id, httpPort, volumeDir, raftPort: port + i };
    return new HostedNode(location, { RAFT_INITIAL_MEMBERS: list, ...quickElections });
  };
  await using first = moved(0);
  await using second = moved(1);
  await using third = moved(2);
  await Promise.all([first, second, third].map((node) => node.start()));
  await until('the new addresses are recorded', async () => {
    const { members } = await first.status();
    const recorded = members.map(({ id, address }) => `${id}=${address}`);
    return recorded.join(',') === list;
  });
  expect(await (await first.fetch('/get?key=a')).text()).toBe('kept');
});

it("a node on a copy of a member's volume is refused, logged and listed in the status, and the member continues", async () => {
  await using cluster = await Cluster.start(HostedNode, 3);
  const [first, , third] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  const { id, volumeDir: original } = third;
  await third.stop();
  const volumeDir = `${original}-copy`;
  await cp(original, volumeDir, { recursive: true });
  await third.start();
  await cluster.settled();

  const port = await freePorts(2);
  await using copy = new HostedNode({ id, httpPort: port, raftPort: port + 1, volumeDir });
  await copy.start({ LOG_FORMAT: 'pretty' });
  const address = `127.0.0.1:${copy.raftPort}`;
  const shown = await until('the status lists the copy', async () => {
    const { copies } = await first.status();
    return copies.length > 0 ? copies : null;
  });
  expect(shown).toEqual([{ id, address, original: `127.0.0.1:${third.raftPort}` }]);
  expect(first.output).toContain(`the node at ${address} runs on a copy of its volume`);
  expect((await copy.status()).leader).toBeNull();
  await success(third.fetch('/set?key=a&value=b'));
});
