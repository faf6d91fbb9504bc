import { encodeCommand } from '@quorate/kv';
import { RaftNode } from '@quorate/raft';
import { eventually } from '@quorate/test-kit';
import { expect, test } from 'vitest';
import { NodeMachine } from './node-machine.js';
import { Cluster, contentOf, type Member, Stock } from './test/cluster.js';

const lost = { code: 'lock-lost', outcome: 'not-applied' };

async function takeLock({ node }: Member) {
  const propose = (command: Parameters<typeof encodeCommand>[0]) =>
    node.propose(encodeCommand(command), { timeoutMs: 30_000 });
  const { index: lease } = await propose({ type: 'grant-lease', ttlMs: 3_600_000 });
  const request = { name: 'refill', lease, request: 0 };
  const value = Buffer.alloc(0);
  const { index: token } = await propose({ type: 'acquire', ...request, value, waits: false });
  return {
    fence: { lock: 'refill', token },
    release: () => propose({ type: 'release', ...request }),
  };
}

test('an action with a fence is applied only while its grant holds the lock, at any replica', async () => {
  const [cluster, a, b] = [new Cluster('a', 'b'), new Stock(), new Stock()];
  const members = await Promise.all([
    cluster.start('a', { stock: a }),
    cluster.start('b', { stock: b }),
  ]);
  await a.add(0);
  const first = await takeLock(members[0]);
  expect(await b.with({ fence: first.fence, key: 'done' }).add(10)).toBe(10);
  await first.release();
  const { fence } = await takeLock(members[1]);

  const calls = [
    a.with({ fence: first.fence, key: 'k' }).add(100),
    a.add(1),
    a.with({ fence }).add(2),
  ];
  expect(await Promise.allSettled(calls)).toMatchObject([
    { reason: lost },
    { value: 11 },
    { value: 13 },
  ]);
  await expect(a.with({ fence: first.fence }).drop('missing')).rejects.toMatchObject(lost);
  expect(await a.with({ fence: first.fence, key: 'done' }).add(10)).toBe(10);
  expect(await a.with({ fence, key: 'k' }).add(100)).toBe(113);
  expect((await contentOf(members[0])) === (await contentOf(members[1]))).toBe(true);
});

test('a lock that is lost while the parts of a change are sent stops that change', async () => {
  const stock = new Stock();
  const member = await new Cluster('a').start('a', { stock });
  await stock.add(0);
  const { fence, release } = await takeLock(member);
  const call = stock.with({ fence }).put('large', 3 * 2 ** 20);
  void member.node.barrier().then(release);
  await expect(call).rejects.toMatchObject(lost);
  expect(await stock.read(({ items }) => items.size)).toBe(0);
});

test('a fence waits for members that would ignore it, while other calls work', async () => {
  const [cluster, stock, stateMachine] = [
    new Cluster('new', 'old'),
    new Stock(),
    new NodeMachine(),
  ];
  const features = stateMachine.features.filter((name) => name !== 'state-fences');
  Object.assign(stateMachine, { features });
  const member = await cluster.start('new', { stock });
  cluster.track(await RaftNode.open({ ...(await cluster.optionsOf('old')), stateMachine }));
  await stock.add(1);
  const { fence } = await takeLock(member);

  await expect(stock.with({ fence }).add(1)).rejects.toMatchObject({ code: 'older-member' });
  await cluster.start('old');
  await eventually(async () => expect(await stock.with({ fence }).add(1)).toBe(2));
});
