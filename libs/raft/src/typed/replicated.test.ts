import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { failoverElections, listOf } from '../node/test/cluster.js';
import { inMemory } from '../placement/in-memory.js';
import { eventually } from '../testing/eventually.js';
import { memoryNetwork } from '../transport/memory-transport.js';
import { replicate, Replicated, type ReplicateOptions } from './replicated.js';

const push = (list: unknown[], item: unknown) => list.push(item);
const fail = () => {
  throw Object.assign(new RangeError('too few'), { missing: 2n, retry: push });
};
class List extends Replicated([] as unknown[], { push, fail }) {}
class NewerList extends Replicated([] as unknown[], { push, fail, pop: (list) => list.pop() }) {}

async function open<T extends Pick<List, 'read'>>(list: T, options: ReplicateOptions = inMemory()) {
  const node = await replicate(list, options);
  onTestFinished(() => node.close());
  return { list, node, options };
}

function cluster(...ids: string[]) {
  const network = memoryNetwork();
  const member = (id: string, volume: ReplicateOptions = inMemory()) => ({
    ...volume,
    id,
    transport: network.transport(`${id}:1`),
    initialMembers: listOf(...ids),
    timing: failoverElections,
    timeoutMs: 30_000,
  });
  return { network, member };
}

test('actions are typed, and arguments and results are copies', async () => {
  const { list } = await open(new List());
  expectTypeOf(list.push).toEqualTypeOf<(item: unknown) => Promise<number>>();
  const item = new Set([1n]);
  const pushed = list.push(item);
  item.clear();
  expect(await pushed).toBe(1);
  (await list.read((all) => all)).pop();
  expect(await list.read((all) => all)).toEqual([new Set([1n])]);
});

test('an action that throws, or cannot be stored, rejects only its own caller', async () => {
  const { list } = await open(new List());
  const calls = [list.push(1), list.fail(), list.push({ push }), list.push(2)];
  expect(await Promise.allSettled(calls)).toMatchObject([
    { value: 1 },
    {
      reason: {
        code: 'command-failed',
        outcome: 'not-applied',
        cause: { name: 'RangeError', missing: 2n },
      },
    },
    { reason: { code: 'invalid-argument' } },
    { value: 2 },
  ]);
  await expect(calls[2]).rejects.toThrow('push: arguments[0].push is a function');
});

test('actions are applied once and in order when the leader is lost, and every replica reports them', async () => {
  const { network, member } = cluster('a', 'b', 'c');
  const all = await Promise.all(['a', 'b', 'c'].map((id) => open(new List(), member(id))));
  await Promise.all(all.map(({ list }) => list.read(() => 0)));
  const leader = all.find(({ node }) => node.status.role === 'leader')!;
  const [caller, other] = all.filter((one) => one !== leader);
  const seen: unknown[] = [];
  other!.list.onChange((change) => change.action === 'push' && seen.push(change.args[0]));
  const end = leader.list.onChange(() => {
    end();
    for (const one of [caller, other]) {
      network.cut(leader.node.status.address, one!.node.status.address);
    }
  });
  const numbers = Array.from({ length: 3000 }, (_, n) => n + 1);
  expect(await Promise.all(numbers.map((n) => caller!.list.push(n)))).toEqual(numbers);
  await eventually(() => expect(seen).toEqual(numbers));
  network.heal();
});

test('an action that an older replica lacks is refused until all have it', async () => {
  const { member } = cluster('a', 'b');
  const { list } = await open(new NewerList(), member('a'));
  const older = await open(new List(), member('b'));
  await list.push('x');
  await expect(list.pop()).rejects.toThrow('Upgrade b');
  await expect(list.withKey('k').pop()).rejects.toThrow('Upgrade b');
  await older.node.close();
  await open(new NewerList(), member('b', older.options));
  expect(await list.pop()).toBe('x');
});

test('state, idempotency keys and claims survive a snapshot and a restart', async () => {
  const first = await open(new List());
  await first.list.withKey('k').push('x');
  expect(await first.node.once('k')).toBe(true);
  await first.node.snapshot();
  await first.node.close();
  await expect(first.list.push('y')).rejects.toMatchObject({
    code: 'stopped',
    outcome: 'not-applied',
  });

  const [list, listener] = [new List(), vi.fn()];
  list.onChange(listener);
  const { node } = await open(list, { ...first.options, transport: inMemory().transport });
  expect([await list.withKey('k').push('x'), await list.push('y'), await node.once('k')]).toEqual([
    1,
    2,
    false,
  ]);
  expect(listener).toHaveBeenNthCalledWith(1, { action: null });
});

test('a replica whose session has ended opens another one', async () => {
  const { list, node } = await open(new List());
  await list.push(1);
  const { session } = node.eventsAfter(0).events.find((event) => event.type === 'session-opened')!;
  await node.session({ id: session, nextSequence: 9 }).close();
  expect(await list.push(2)).toBe(2);
});

test('without a cluster, all waiting actions fail as not applied', async () => {
  const { list } = await open(new List(), { ...cluster('a', 'b').member('a'), timeoutMs: 50 });
  const ends = await Promise.allSettled(Array.from({ length: 1100 }, () => list.push(1)));
  for (const end of [ends[0], ends.at(-1)]) {
    expect(end).toMatchObject({ reason: { outcome: 'not-applied' } });
  }
});

test('mistakes in the definition and its use are named', async () => {
  expect(() => Replicated({}, { load: async () => await Promise.resolve() })).toThrow(
    'load must be a function that is not async',
  );
  expect(() => Replicated({}, { read: () => 1 })).toThrow('reserved');
  expect(() => Replicated({ rule: /a/ }, {})).toThrow('state.rule is an instance of RegExp');
  await expect(new List().push(1)).rejects.toThrow('Pass it to replicate()');
});

test.each(['x', '{"calls":[', '{"calls":[["unknown"]]}', '{"initial":[1]}'])(
  'the bytes %s are refused before and after the first action, and the node continues',
  async (text) => {
    const { list, node } = await open(new List());
    const [bytes, session] = [Buffer.from(text), await node.openSession()];
    for (const length of [1, 2]) {
      await expect(node.propose(bytes)).rejects.toThrow('takes no bytes');
      await expect(node.propose(bytes, { key: 'k' })).rejects.toThrow('takes no bytes');
      await expect(session.propose(bytes)).rejects.toMatchObject({ outcome: 'not-applied' });
      expect(await list.push(0)).toBe(length);
    }
  },
);
