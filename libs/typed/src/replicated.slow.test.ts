import { expect, expectTypeOf, onTestFinished, test, vi } from 'vitest';
import { CannotApplyError, inMemory, RaftError, type Session } from '@quorate/raft';
import { messageOf } from '@quorate/raft/typed-support';
import { eventually } from '@quorate/test-kit';
import { Replicated } from './replicated.js';
import { Cluster, open } from './test/cluster.js';

const push = (list: unknown[], item: unknown) => list.push(item);
const fail = () => {
  throw Object.assign(new RangeError('too few'), { missing: 2n, retry: push });
};
class List extends Replicated([] as unknown[], { push, fail }) {}

test.each(['stateMachine', 'results', 'timeout'])(
  'replicate rejects the option %s',
  async (name) => {
    await expect(open(new List(), { ...inMemory(), [name]: {} })).rejects.toThrow(
      `replicate has no option ${name}`,
    );
  },
);

test('actions are typed, and arguments and results are copies', async () => {
  const { state: list } = await open(new List());
  expectTypeOf(list.push).toEqualTypeOf<(item: unknown) => Promise<number>>();
  const item = new Set([1n]);
  const pushed = list.push(item);
  item.clear();
  expect(await pushed).toBe(1);
  (await list.read((all) => all)).pop();
  expect(await list.read((all) => all)).toEqual([new Set([1n])]);
});

test('an action that throws, or cannot be stored, rejects only its own caller', async () => {
  const { state: list } = await open(new List());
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

const overflow = (depth: number): number => overflow(depth + 1) + 1;

test.each<[string, () => unknown]>([
  ['a RangeError about memory', () => new RangeError('too few of memory-card')],
  ['a system error', () => Object.assign(new Error('full'), { errno: -28, syscall: 'write' })],
  ['a CannotApplyError', () => new CannotApplyError('no')],
  ['a stack overflow', () => overflow(0)],
  ['an object without a prototype', () => Object.create(null) as unknown],
  ['undefined', () => undefined],
])('%s in an action fails only that call, and is its cause', async (_name, make) => {
  let thrown: unknown;
  const act = (list: unknown[]) => {
    list.push('half');
    try {
      thrown = make();
    } catch (error) {
      thrown = error;
    }
    throw thrown;
  };
  const { state } = await open(new (Replicated([] as unknown[], { act, push }))());
  for (const methods of [state, state.withKey('k')]) {
    const error = (await methods.act().catch((failure: unknown) => failure)) as RaftError;
    expect(error).toMatchObject({ code: 'command-failed', outcome: 'not-applied' });
    expect(error.cause).toBe(thrown);
  }
  await expect(state.withKey('k').act()).rejects.toMatchObject({ code: 'command-failed' });
  expect(await state.push('x')).toBe(1);
});

test('a key returns the first result or error at any replica, also an id that the action has made', async () => {
  const create = (list: unknown[], name: string) => {
    const id = `${name} ${Math.random()}`;
    if (name === '') throw new Error(id);
    list.push(id);
    return id;
  };
  const all = await new Cluster('a', 'b', 'c').startAll(Replicated([] as unknown[], { create }));
  const everywhereTwice = (key: string, name: string) =>
    Promise.all(
      [...all, ...all].map(({ state }) => state.withKey(key).create(name).catch(messageOf)),
    );
  const ids = new Set(await everywhereTwice('k', 'order'));
  expect(await all[0]!.state.read((list) => list)).toEqual([...ids]);
  expect(new Set(await everywhereTwice('refused', '')).size).toBe(1);
  await expect(all[1]!.state.withKey('k').create('other')).rejects.toMatchObject({
    code: 'key-reused',
  });
});

test('onChange reports each call that has changed the state, and no other', async () => {
  const size = (list: unknown[]) => list.length;
  const { state } = await open(new (Replicated([] as unknown[], { push, fail, size }))());
  const listener = vi.fn();
  state.onChange(listener);
  const calls = [state.push(1n), state.size(), state.fail(), state.withKey('k').push([2])];
  await Promise.allSettled([...calls, state.withKey('k').push([2])]);
  const index = expect.any(Number) as number;
  expect(listener.mock.calls).toEqual([
    [{ action: 'push', args: [1n], result: 1, index }],
    [{ action: 'push', args: [[2]], result: 2, index }],
  ]);
});

test.each(['before', 'after'])(
  'a node in memory works under fake timers that are installed %s it opens',
  async (moment) => {
    onTestFinished(() => void vi.useRealTimers());
    if (moment === 'before') vi.useFakeTimers({ now: 5000 });
    const now = (list: unknown[]) => list.push(Date.now());
    const { state, node } = await open(new (Replicated([] as unknown[], { now }))());
    if (moment === 'after') vi.useFakeTimers({ now: 5000 });
    await state.now();
    vi.advanceTimersByTime(1000);
    vi.runAllTimers();
    await state.withKey('k').now();
    expect(await state.read((list) => list)).toEqual([5000, 6000]);
    await node.snapshot();
    await node.close();
  },
);

test('actions are applied once and in order when the leader is lost, and every replica reports them', async () => {
  const cluster = new Cluster('a', 'b', 'c');
  const { network } = cluster;
  const all = await cluster.startAll(List);
  const leader = all.find(({ node }) => node.status.role === 'leader')!;
  const [caller, other] = all.filter((one) => one !== leader);
  const seen: unknown[] = [];
  other!.state.onChange((change) => change.action === 'push' && seen.push(change.args[0]));
  const end = leader.state.onChange(() => {
    end();
    for (const one of [caller, other]) {
      network.cut(leader.node.status.address, one!.node.status.address);
    }
  });
  const numbers = Array.from({ length: 3000 }, (_, n) => n + 1);
  expect(await Promise.all(numbers.map((n) => caller!.state.push(n)))).toEqual(numbers);
  await eventually(() => expect(seen).toEqual(numbers));
  network.heal();
});

test('state, idempotency keys and claims survive a snapshot and a restart', async () => {
  const first = await open(new List());
  await first.state.withKey('k').push('x');
  expect(await first.node.once('k')).toBe(true);
  await first.node.snapshot();
  await first.node.close();
  await expect(first.state.push('y')).rejects.toMatchObject({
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
  const { state: list, node } = await open(new List());
  await list.push(1);
  const { session } = node.eventsAfter(0).events.find((event) => event.type === 'session-opened')!;
  await node.session({ id: session, nextSequence: 9 }).close();
  expect(await list.push(2)).toBe(2);
});

test('an action that may have been applied is not sent again in a new session', async () => {
  const { state: list, node } = await open(new List());
  await list.push(1);
  const sessions = Object.getPrototypeOf(await node.openSession()) as Session<unknown>;
  const propose = vi.spyOn(sessions, 'propose');
  onTestFinished(() => propose.mockRestore());
  propose.mockImplementationOnce(async function (this: Session<unknown>, ...args) {
    await this.propose(...args);
    await node.session({ id: this.id, nextSequence: 9 }).close();
    throw new RaftError('session-expired', 'expired', { outcome: 'unknown', retryable: false });
  });
  await expect(list.push(2)).rejects.toMatchObject({ outcome: 'unknown' });
  expect(await list.read((all) => all)).toEqual([1, 2]);
});

test('without a cluster, all waiting actions fail as not applied', async () => {
  const { state: list } = await open(new List(), {
    ...new Cluster('a', 'b').optionsOf('a'),
    timeoutMs: 50,
  });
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

test.each(['x', '{"calls":[', '{"calls":[["unknown"]]}', '{"initial":[1]}', '{"from":"n1"}\n'])(
  'the bytes %s are refused before and after the first action, and the node continues',
  async (text) => {
    const { state: list, node } = await open(new List());
    const [bytes, session] = [Buffer.from(text), await node.openSession()];
    for (const length of [1, 2]) {
      await expect(node.propose(bytes)).rejects.toThrow('takes no bytes');
      await expect(node.propose(bytes, { key: 'k' })).rejects.toThrow('takes no bytes');
      await expect(session.propose(bytes)).rejects.toMatchObject({ outcome: 'not-applied' });
      expect(await list.push(0)).toBe(length);
    }
  },
);
