import { type Client, connect, connectNode, type Fence } from '@quorate/client';
import { embed } from '@quorate/embed';
import { Replicated } from '@quorate/typed';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { failure, success } from '@quorate/test-kit/clusters/http-assertions';
import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { all } from '@quorate/test-kit/promises';
import { beforeAll, describe, expect, it } from 'vitest';
import { linked } from './client-kinds.js';
import { send } from './coordination-requests.js';
import { methodsTaking, routesTaking } from './taking-option.js';

const lost = { code: 'lock-lost', outcome: 'not-applied' };
const ttlMs = 3_600_000;
/** The key that `once('a')` writes, so that all methods can have the same key. */
const key = 'once/a';

const embedded = oneNode();
let node: HostedNode;

beforeAll(async () => {
  const cluster = await Cluster.start(HostedNode, 1);
  node = cluster.nodes[0]!;
  return () => cluster[Symbol.asyncDispose]();
});

const releasedFence = (db: Client) => db.lock('job', ({ fence }) => fence, { ttlMs });

const contentOf = async (db: Client) =>
  (await all(db.list())).map((entry) => [entry.key, entry.value, entry.ttlMs !== undefined]);

/** For a missing and an existing key: a released fence changes nothing, even if the lock has a new holder, whose own fence works. */
async function expectFenced(
  db: Client,
  write: (fence: Fence) => Promise<unknown>,
  refuse: (fence: Fence) => Promise<unknown>,
): Promise<void> {
  const released = await releasedFence(db);
  const hasChanged: boolean[] = [];
  for (const prepare of [() => db.remove(key), () => db.set(key, '1')]) {
    await prepare();
    const before = await contentOf(db);
    await refuse(released);
    const asNewHolder = async ({ fence }: { fence: Fence }) => {
      await refuse(released);
      expect(await contentOf(db)).toEqual(before);
      await write(fence);
    };
    await db.lock('job', asNewHolder, { ttlMs });
    hasChanged.push(String(await contentOf(db)) !== String(before));
  }
  expect(hasChanged).toContain(true);
}

const methods: [string, (db: Client, fence: Fence) => Promise<unknown>][] = [
  ['set', (db, fence) => db.set(key, '2', { fence })],
  ['setJson', (db, fence) => db.setJson(key, 2, { fence })],
  ['update', (db, fence) => db.update(key, () => 2, { fence })],
  ['increment', (db, fence) => db.increment(key, { fence })],
  ['once', (db, fence) => db.once('a', { fence })],
  ['touch', (db, fence) => db.touch(key, { ttlMs, fence })],
  ['remove', (db, fence) => db.remove(key, { fence })],
  ['removePrefix', (db, fence) => db.removePrefix(key, { fence })],
  ['txn', (db, fence) => db.txn({ then: [{ type: 'remove', key }] }, { fence })],
];

const requests = [
  ['setKey', `PUT /kv/${key}?`],
  ['setKeyByPost', `POST /kv/${key}?`],
  ['setNamedKey', `PUT /kv?key=${key}&`],
  ['setNamedKeyByPost', `POST /kv?key=${key}&`],
  ['setByPost', `POST /set?key=${key}&value=2&`],
  ['setByGet', `GET /set?key=${key}&value=2&`],
  ['touchKey', `POST /touch/${key}?ttlMs=${ttlMs}&`],
  ['touchNamedKey', `POST /touch?key=${key}&ttlMs=${ttlMs}&`],
  ['removeKey', `DELETE /kv/${key}?`],
  ['removeKeys', `DELETE /kv?key=${key}&`],
  ['removeKeys', `DELETE /kv?prefix=${key}&`],
  ['removeKeys', 'DELETE /kv?all=true&'],
  ['removeByPost', `POST /remove?key=${key}&`],
  ['removeByGet', `GET /remove?key=${key}&`],
  ['removeByDelete', `DELETE /remove?key=${key}&`],
];

it('the tables have each method and route that takes a fence', () => {
  // Reads and watches accept a lock's argument, but change nothing that a fence could protect.
  const readers = [
    ...methodsTaking('consistency'),
    ...methodsTaking('after'),
    'mirror',
    'watchHolder',
  ];
  expect(new Set(methods.map(([name]) => name))).toEqual(
    methodsTaking('fence').difference(new Set(readers)),
  );
  // The parameter `lock` of a watch is no fence.
  expect(new Set([...requests.map(([name]) => name), 'watch'])).toEqual(routesTaking('lock'));
});

describe.each<[string, () => Client]>([
  ['one node', () => connectNode(node.url)],
  ['a cluster over HTTP', () => connect(node.url, { fetch })],
  ['a cluster on a channel', () => linked(connect(node.url), undefined, { waitsForChannel: true })],
  ['an embedded node', embedded],
])('in the client of %s', (_, open) => {
  it.each(methods)('%s writes only while its fence holds the lock', async (_name, write) => {
    await using db = open();
    await expectFenced(
      db,
      (fence) => write(db, fence),
      (fence) => expect(write(db, fence)).rejects.toMatchObject(lost),
    );
  });
});

it.each(requests)(
  'the route %s (%s) writes only while its fence holds the lock',
  async (_, line) => {
    await using db = connectNode(node.url);
    const write = ({ lock, token }: Fence) =>
      send(node, `${line}lock=${lock}&token=${token}`, null, { 'content-type': 'text/plain' });
    await expectFenced(
      db,
      (fence) => success(write(fence)),
      (fence) => failure(write(fence), 409, 'lock-lost'),
    );
  },
);

describe.each([false, true])('among concurrent actions (with idempotency keys: %s)', (hasKeys) => {
  const Names = Replicated(
    { names: [] as string[] },
    { add: ({ names }, name: string) => void names.push(name) },
  );

  it.each([
    ['lost', 'held', 'none'],
    ['lost', 'none', 'held'],
    ['held', 'lost', 'none'],
    ['held', 'none', 'lost'],
    ['none', 'lost', 'held'],
    ['none', 'held', 'lost'],
  ] as const)('with the fences %s, %s and %s, only the lost one fails', async (...order) => {
    const state = new Names();
    await using app = await embed({ inMemory: true, states: { state } });
    const released = await releasedFence(app.db);
    const addAll = ({ fence }: { fence: Fence }) => {
      const fences = { lost: released, held: fence, none: undefined };
      const add = (name: keyof typeof fences) =>
        state.with({ fence: fences[name], key: hasKeys ? name : undefined }).add(name);
      return Promise.allSettled(order.map(add));
    };
    expect(await app.db.lock('job', addAll, { ttlMs })).toMatchObject(
      order.map((name) => (name === 'lost' ? { reason: lost } : { status: 'fulfilled' })),
    );
    expect(await state.read(({ names }) => names)).toEqual(order.filter((name) => name !== 'lost'));
  });
});
