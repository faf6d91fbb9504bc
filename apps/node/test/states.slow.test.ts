import { LogPage, StateLevel, StateList } from '@quorate/contract';
import { Replicated } from '@quorate/typed';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { afterAll, beforeAll, expect, it } from 'vitest';

class Stock extends Replicated(
  { items: new Map<string, { count: number }>() },
  { add: (state, name: string, count: number) => void state.items.set(name, { count }) },
  { migrations: { 1: { stopsOlderPrograms: false, migrate: () => undefined } } },
) {}

let cluster: Cluster<HostedNode>;
/** It has no code of the state. */
let plain: HostedNode;

beforeAll(async () => {
  cluster = await Cluster.prepare(HostedNode, 2);
  const stock = new Stock();
  plain = cluster.nodes[0]!;
  cluster.nodes[1]!.states = { stock };
  await Promise.all(cluster.nodes.map((node) => node.start()));
  await cluster.form();
  await Promise.all([stock.add('a/b', 1), stock.add('pear', 2)]);
});

afterAll(() => cluster[Symbol.asyncDispose]());

async function levelAt(query: Record<string, string>): Promise<StateLevel> {
  const path = `/states/stock?${new URLSearchParams(query).toString()}`;
  return StateLevel.parse(await success(plain.fetch(path)));
}

it('a node without the code of a state lists it, and its log names the actions', async () => {
  const { items } = StateList.parse(await success(plain.fetch('/states')));
  expect(items).toMatchObject([{ name: 'stock', migration: 1 }]);
  expect(items[0]?.bytes).toBeGreaterThan(0);
  const { entries } = LogPage.parse(await success(plain.fetch(`/log?from=${items[0]!.index}`)));
  expect(entries[0]).toMatchObject({ command: null, text: 'stock: add (2 times)' });
});

it('a client opens a state level by level, and page by page', async () => {
  const [items] = (await levelAt({})).children;
  expect(items).toMatchObject({ key: 'items', kind: 'map', size: 2 });
  const first = await levelAt({ path: items!.path, limit: '1' });
  const second = await levelAt({ path: items!.path, start: String(first.next) });
  expect(second).toMatchObject({ children: [{ key: 'pear', preview: '{count: 2}' }], next: null });
  expect(await levelAt({ path: first.children[0]!.path })).toMatchObject({ preview: '{count: 1}' });
});

it('refuses an unknown state, a path that leads nowhere, and a text that is no path', async () => {
  await failure(plain.fetch('/states/other'), 404, 'state-not-found');
  await failure(plain.fetch('/states/stock?path=/items/apple'), 404, 'state-not-found');
  const { message } = await failure(plain.fetch('/states/stock?path=items'), 400);
  expect(message).toContain("such as '/items/apple'");
});
