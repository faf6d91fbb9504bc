import { StateHistory } from '@quorate/contract';
import { Replicated } from '@quorate/typed';
import { until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, expect, it } from 'vitest';

const initial = {
  items: new Map<string | number, { count: number }>(),
  queue: [] as unknown[],
  tags: new Set<string>(),
  since: new Date(0),
  any: null as unknown,
};
type State = typeof initial;

const scripts = {
  fill(state: State) {
    state.items.set(7, { count: 1 }).set('moved', { count: 2 });
    state.queue.push('a', 'b');
    state.tags.add('new').add('old');
    state.since.setTime(1000);
  },
  // The edits of the Map and of the array have the same form.
  drain(state: State) {
    state.items.delete(7);
    state.queue.shift();
  },
  move: (state: State) => void (state.any = [state.items.get('moved')]),
  newQueue: (state: State) => void (state.any = [1, 2]),
  shift: (state: State) => void (state.any as unknown[]).shift(),
  cycle(state: State) {
    const list: unknown[] = [];
    list.push(list);
    state.any = list;
  },
  many: (state: State) => void state.queue.push(...Array.from({ length: 99 }, () => 0)),
};

class Stock extends Replicated(initial, {
  add(state, name: string, count: number) {
    const item = state.items.get(name);
    if (item) return (item.count += count);
    state.items.set(name, { count });
    return count;
  },
  put: (state, value: unknown) => void (state.any = value),
  run: (state, script: keyof typeof scripts) => scripts[script](state),
  refuse() {
    throw new RangeError('too few');
  },
}) {}

const [stock, rival, other] = [new Stock(), new Stock(), new Stock()];
let cluster: Cluster<HostedNode>;
let node: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.prepare(HostedNode, 2, { RAFT_TRAILING_ENTRIES: '1' });
  node = cluster.nodes[0]!;
  node.states = { stock, other };
  cluster.nodes[1]!.states = { stock: rival };
  await Promise.all(cluster.nodes.map((each) => each.start()));
  await cluster.form();
});

afterAll(() => cluster[Symbol.asyncDispose]());

async function history(query = '', name = 'stock'): Promise<StateHistory> {
  return StateHistory.parse(await success(node.fetch(`/states/${name}/history?${query}`)));
}

const latest = async () => (await history()).items[0]!;

async function changesOf(script: keyof typeof scripts): Promise<string[]> {
  await stock.run(script);
  const { changes } = await latest();
  return changes.map(({ path, type, value }) => `${path} ${type} ${value ?? ''}`.trim());
}

it('lists each action with its replica, arguments, result and changes, back to the initial state', async () => {
  await stock.add('a/b', 1);
  await rival.add('a/b', 2);
  expect(await history()).toMatchObject({
    items: [
      {
        replica: 'n2',
        calls: [{ action: 'add', arguments: '"a/b", 2', result: '3' }],
        changes: [{ path: '/items/a/b/count', type: 'set', value: '3' }],
      },
      { replica: 'n1', changes: [{ path: '/items/a/b', value: '{count: 1}' }] },
      { kind: 'initial' },
    ],
    next: null,
    isCompacted: false,
  });
});

it('describes the changes of a Map, an array, a Set and a date', async () => {
  expect(await changesOf('fill')).toEqual([
    '/items/7 set {count: 1}',
    '/items/moved set {count: 2}',
    '/tags/new added',
    '/tags/old added',
    '/queue/0 set "a"',
    '/queue/1 set "b"',
    '/queue/length set 2',
    '/since set 1970-01-01T00:00:01.000Z',
  ]);
  expect(await changesOf('drain')).toEqual([
    '/items/7 removed',
    '/queue shifted 1',
    '/queue/length set 1',
  ]);
  expect(await changesOf('move')).toEqual(['/any set [(the object from /items/moved)]']);
});

it('does not guess what an edit meant whose object is gone', async () => {
  await stock.run('newQueue');
  await stock.run('shift');
  await stock.put(null);
  expect((await history()).items[1]?.changes).toEqual([
    { path: '/any', type: 'unknown', value: null },
  ]);
});

it('with a path, lists only the changes at, inside or around that value', async () => {
  const found = async (path: string) =>
    (await history(`path=${path}`)).items.map(({ changes }) => changes.map((one) => one.path));
  expect(await found('/items/a~1b')).toEqual([['/items/a/b/count'], ['/items/a/b'], ['']]);
  expect(await found('/items/~=7/count')).toEqual([['/items/7'], ['/items/7'], ['']]);
  expect(await found('/tags/~@0')).toEqual([['/tags/new'], ['']]);
});

it('shows the error of a call with an idempotency key', async () => {
  await expect(stock.withKey('once').refuse()).rejects.toThrow('too few');
  expect(await latest()).toMatchObject({ calls: [], errors: ['RangeError: too few'] });
});

it('lists each call of colliding replicas once, page by page, and no refused change', async () => {
  const addMany = async (replica: Stock) => {
    for (let i = 0; i < 12; i++) await replica.add('both', 1);
  };
  await Promise.all([addMany(stock), addMany(rival)]);
  const first = await history('path=/items/both');
  const second = await history(`path=/items/both&from=${first.next}`);
  expect(first.items).toHaveLength(20);
  const calls = [...first.items, ...second.items].flatMap((item) => item.calls);
  expect(calls.map(({ result }) => Number(result))).toEqual(
    Array.from({ length: 24 }, (_, at) => 24 - at),
  );
});

it('cuts long texts, cycles and long lists', async () => {
  await stock.put({ deep: [new Map([[1n, 'x'.repeat(1000)]])] });
  expect((await latest()).calls[0]?.arguments).toMatch(/^\{deep: \[Map \{1n => "x{279}…$/);
  expect(await changesOf('cycle')).toEqual([`/any set ${'['.repeat(299)}…`]);
  expect(await changesOf('many')).toHaveLength(50);
  expect((await latest()).changeCount).toBe(100);
});

it('of a large batch, lists each kind of action, and the calls that name the value', async () => {
  await stock.add('rare', 1);
  const addMany = () => Array.from({ length: 100 }, () => stock.add('usual', 1));
  await Promise.all([...addMany(), stock.add('rare', 5), stock.put('only'), ...addMany()]);
  const { callCount, calls } = (await history('path=/items/rare')).items[0]!;
  expect(callCount).toBeGreaterThan(calls.length);
  expect(calls.map((call) => call.arguments)).toEqual(
    expect.arrayContaining(['"rare", 5', '"only"']),
  );
});

it('ends a page after 1 MiB of the log, and does not decode a larger change', async () => {
  await stock.put('x'.repeat(600_000));
  const large = await latest();
  expect(large).toMatchObject({ kind: 'large', calls: [] });
  for (const letter of 'ab') await stock.put(letter.repeat(300_000));
  expect(await history('path=/tags')).toMatchObject({ items: [], next: large.index });
});

it('gives nothing of another state, whatever entry the request names', async () => {
  await other.put('secret');
  await stock.put('own');
  const [secret] = (await history('', 'other')).items;
  expect((await history(`from=${secret!.index}`)).items).toEqual([]);
  await failure(node.fetch('/states/none/history'), 404, 'state-not-found');
});

it('says that older actions are only in a snapshot', async () => {
  await success(node.fetch('/snapshot', { method: 'POST' }));
  await until('the log is compacted', async () => (await history()).isCompacted);
  await stock.put('later');
  const { items, ...end } = await history();
  expect(items[0]?.calls).toEqual([{ action: 'put', arguments: '"later"', result: null }]);
  expect(end).toEqual({ next: null, isCompacted: true });
});
