import { afterEach, beforeEach, expect, it } from 'vitest';
import type { RaftStatus } from '../node/status.js';
import {
  copyOf,
  eventsOf,
  failoverElections,
  TestCluster,
  type TestNode,
  until,
  untilEvent,
  word,
} from '../node/test/cluster.js';

let cluster: TestCluster;
beforeEach(() => {
  cluster = new TestCluster(failoverElections);
});
afterEach(() => cluster[Symbol.asyncDispose]());

/** Restarts a node on its log at another address. */
async function move({ id, node, log }: TestNode, address: string): Promise<TestNode> {
  await node.close();
  return cluster.open(id, { log, transport: cluster.network.transport(address) });
}

const recorded =
  (expected: Readonly<Record<string, string>>) =>
  ({ configuration, configurationCommitted }: RaftStatus): boolean => {
    const addressOf = new Map(configuration.members.map(({ id, address }) => [id, address]));
    const isRecorded = ([id, address]: [string, string]) => addressOf.get(id) === address;
    return configurationCommitted && Object.entries(expected).every(isRecorded);
  };

it('finds a member that restarts at another address, and records the new address', async () => {
  const [first, second] = await cluster.form(3);
  const moved = await move(second!, 'n2:7');
  await until(first, recorded({ n2: 'n2:7' }));
  await until(moved, recorded({ n2: 'n2:7' }));
  const { index } = await moved.node.propose(word('a'));
  expect(index).toBeGreaterThan(0);
  const [warning] = eventsOf(moved, 'address-differs');
  expect(warning).toMatchObject({ recorded: 'n2:1', own: 'n2:7' });
});

it('records the new attributes of a member that restarts with other ones', async () => {
  const [first, second] = await cluster.form(2);
  await second!.node.close();
  const attributes = { http: 'http://n2:8001' };
  await cluster.open('n2', { log: second!.log, attributes });
  await until(
    first,
    ({ configuration }) => configuration.members[1]?.attributes.http !== undefined,
  );
  expect(first.node.status.configuration.members[1]).toMatchObject({ address: 'n2:1', attributes });
});

it('reconnects two members that have exchanged their addresses, with the help of a third one', async () => {
  const [n1, n2, n3] = await cluster.form(3);
  for (const { node } of [n1, n2!, n3!]) await node.close();
  const moved = [await move(n1, 'n2:1'), await move(n2!, 'n1:1'), await move(n3!, 'n3:1')];
  const exchanged = recorded({ n1: 'n2:1', n2: 'n1:1', n3: 'n3:1' });
  await Promise.all(moved.map((node) => until(node, exchanged)));
});

it('reconnects members that have all moved, if their list of initial members has the new addresses', async () => {
  const nodes = await cluster.form(3);
  for (const { node } of nodes) await node.close();
  const initialMembers = nodes.map(({ id }) => ({ id, address: `${id}:7` }));
  const moved = await Promise.all(
    nodes.map(({ id, log }) =>
      cluster.open(id, { log, initialMembers, transport: cluster.network.transport(`${id}:7`) }),
    ),
  );
  const present = recorded({ n1: 'n1:7', n2: 'n2:7', n3: 'n3:7' });
  await Promise.all(moved.map((node) => until(node, present)));
});

it('records the current address of a node that bootstrapped its cluster at another one', async () => {
  const founder = await cluster.open('n1', { transport: cluster.network.transport('localhost:1') });
  await founder.node.bootstrap();
  const leader = await move(founder, 'n1:1');
  await until(leader, recorded({ n1: 'n1:1' }));
  expect(await untilEvent(leader, 'address-recorded')).toMatchObject({
    peer: 'n1',
    before: 'localhost:1',
    address: 'n1:1',
  });
});

it('refuses a process on a copy of a volume until it is restarted without the member, and shows it in the status', async () => {
  const [first, second, third] = await cluster.form(3);
  await third!.node.close();
  const log = await copyOf('n3', third!.log);
  const original = await move(third!, 'n3:1');
  await until(original, ({ leader }) => leader !== null);

  const transport = cluster.network.transport('copy:1');
  const copy = await cluster.open('n3', { log, transport });
  const refused = { id: 'n3', address: 'copy:1', original: 'n3:1' };
  for (const member of [first, second!]) {
    await until(member, ({ copies }) => copies.length > 0);
    expect(member.node.status.copies).toEqual([refused]);
    expect(await untilEvent(member, 'connection-refused')).toMatchObject({
      reason: expect.stringContaining('the node at copy:1 runs on a copy of its volume') as string,
    });
  }
  await until(copy, ({ connections }) => connections.every(({ error }) => error !== null));
  expect(copy.node.status.leader).toBeNull();
  await untilEvent(copy, 'refused-as-copy');
  const joined = first.node.membership.add({ id: 'n3', address: 'copy:1' });
  await expect(joined).rejects.toMatchObject({ code: 'peer-mismatch', outcome: 'not-applied' });
  expect(first.node.status.configuration.members[2]).toMatchObject({ address: 'n3:1' });
  expect(await original.node.propose(word('a'))).toMatchObject({ result: 1 });

  await original.node.close();
  await until(first, ({ connections }) => connections.some(({ connected }) => !connected));
  const again = first.node.membership.add({ id: 'n3', address: 'copy:1' });
  await expect(again).rejects.toThrow('is rejected until it is restarted');
  expect(copy.node.status.leader).toBeNull();

  const restarted = await move(copy, 'copy:1');
  await until(first, recorded({ n3: 'copy:1' }));
  expect(await restarted.node.read(() => restarted.words.list)).toEqual(['a']);
});
