import { text } from 'node:stream/consumers';
import { type Client, connect, connectNode, type ReadOptions } from '@quorate/client';
import { embed } from '@quorate/embed';
import { serve } from '@quorate/node/server';
import type { ReadOptions as StateReadOptions } from '@quorate/raft';
import { Replicated } from '@quorate/typed';
import { eventually, until } from '@quorate/test-kit';
import { Cluster } from '@quorate/test-kit/clusters/cluster';
import { quickElections } from '@quorate/test-kit/clusters/cluster-node';
import { HostedNode } from '@quorate/test-kit/clusters/hosted-node';
import { success } from '@quorate/test-kit/clusters/http-assertions';
import { all } from '@quorate/test-kit/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import type { Nodes } from '../../../libs/client/dist/routing/nodes.js';
import { newLease, send } from './coordination-requests.js';
import { methodsTaking, routesTaking } from './taking-option.js';

// A node is cut off, and then the others write this word to a key, a lock, a limit and a typed state. Each path
// responds with something that has the word exactly if the read has seen those writes.
const word = 'fresh';
const key = `${word}/a`;
const hourMs = 3_600_000;
const timeoutMs = 100_000;

const Note = Replicated({ text: '' }, { write: (note, to: string) => void (note.text = to) });

const methods: [string, (db: Client, options: ReadOptions) => Promise<unknown>][] = [
  ['get', (db, options) => db.get(key, options)],
  ['getJson', (db, options) => db.getJson(key, options)],
  [
    'getBytes',
    async (db, options) => Buffer.from((await db.getBytes(key, options)) ?? []).toString(),
  ],
  ['getEntry', async (db, options) => (await db.getEntry(key, options))?.value],
  ['list', async (db, options) => (await all(db.list('', options))).map((entry) => entry.key)],
  ['list', (db, options) => all(db.list('', { ...options, keysOnly: true }))],
  ['count', async (db, options) => word.repeat(await db.count('', options))],
  ['holder', (db, options) => db.holder(word, options)],
  ['history', (db, options) => db.history(key, options)],
  ['usage', (db, options) => db.usage('', options)],
  ['limits', (db, options) => db.limits('', options)],
  ['backup', async (db, options) => text((await db.backup(options as object)).body)],
];

/** Where the response repeats no name, a pattern shows the writes. */
const requestsFor = (lease: number): [string, string, { shows?: RegExp; body?: object }?][] => [
  ['getKey', `GET /kv/${key}?`],
  ['listKeys', `GET /kv?key=${key}&`],
  ['listKeys', 'GET /kv?'],
  ['listKeys', 'GET /kv?delimiter=/&'],
  ['listKeys', 'GET /kv?contains=a&'],
  ['listKeys', 'GET /kv?count=true&', { shows: /"keys":1/ }],
  ['getByGet', `GET /get?key=${key}&`],
  ['getByPost', `POST /get?key=${key}&`],
  ['runBatch', 'POST /batch?', { shows: /"value"/, body: { operations: [{ type: 'get', key }] } }],
  ['getHistory', `GET /history?key=${key}&`],
  ['getUsage', 'GET /usage?'],
  ['listFolders', 'GET /folders?'],
  ['listLimits', 'GET /limits?'],
  ['listLeases', 'GET /leases?', { shows: /"ttlMs"/ }],
  ['getLease', `GET /leases/${lease}?`],
  ['listLocks', 'GET /locks?'],
  ['getLock', `GET /locks/${word}?`, { shows: /"token"/ }],
  ['listStates', 'GET /states?'],
  ['getState', 'GET /states/note?'],
  ['getStateHistory', 'GET /states/note/history?'],
  ['getBackup', 'GET /backup?'],
];

it('the tables have each method and route that takes a consistency', () => {
  expect(new Set(methods.map(([name]) => name))).toEqual(methodsTaking('consistency'));
  expect(new Set(requestsFor(1).map(([name]) => name))).toEqual(routesTaking('consistency'));
});

/** Resolves with whether the read has seen the writes. */
type Path = readonly [name: string, read: (options: StateReadOptions) => Promise<boolean>];

const hasWord = (result: unknown) => JSON.stringify([result]).includes(word);

function pathsOfClient(kind: string, db: Client): Path[] {
  return methods.map(([name, read], row) => [
    `${name} (row ${row}) of ${kind}`,
    async (options) => hasWord(await read(db, { ...options, timeoutMs })),
  ]);
}

function closedAfterTest(db: Client): Client {
  onTestFinished(() => db.close());
  return db;
}

async function withChannel(db: Client): Promise<Client> {
  const [known] = (Reflect.get(db, 'nodes') as Nodes).given;
  await until('the channel is open', () => db.count().then(() => known!.hasChannel));
  return db;
}

function pathsOfRoutes(node: HostedNode, lease: number): Path[] {
  return requestsFor(lease).map(([, line, { shows = new RegExp(word), body = {} } = {}]) => [
    line,
    async (options) => {
      const query = Object.entries(options).map((parameter) => parameter.join('='));
      const response = await send(
        node,
        line + query.join('&'),
        line.startsWith('GET') ? null : body,
      );
      const content = await response.text();
      if (response.status === 404) return false;
      // A batch reports an error in its results.
      if (!response.ok || content.includes('"retryable":true')) throw new Error(content);
      return shows.test(content);
    },
  ]);
}

it('a node that is cut off serves a read from its old state only if the options allow it', async () => {
  await using cluster = await Cluster.prepare(HostedNode, 3, {
    QUORATE_CHAOS: 'on',
    ...quickElections,
  });
  const [first, second, stale] = cluster.nodes as [HostedNode, HostedNode, HostedNode];
  const [written, added, note] = [new Note(), new Note(), new Note()];
  first.states = { note: written, [word]: added };
  await Promise.all([first.start(), second.start()]);
  const logger = { info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  await using app = await embed({
    variables: stale.environment(),
    server: serve(),
    states: { note },
    logger,
  });
  await cluster.form();
  await eventually(() => written.write('old'));
  const alone = (options = {}) =>
    closedAfterTest(connect(stale.url, { discover: false, ...options }));
  const paths: Path[] = [
    ...pathsOfClient('one node', closedAfterTest(connectNode(stale.url))),
    ...pathsOfClient('a cluster over HTTP', alone({ fetch })),
    ...pathsOfClient('a cluster on a channel', await withChannel(alone())),
    ...pathsOfClient('an embedded node', app.db),
    [
      'read of a typed state',
      async (options) => hasWord(await note.read((whole) => whole, options)),
    ],
  ];
  const oldIndex = await eventually(() => app.node.barrier());
  // A node that has just joined may not know the age of its state yet.
  await app.db.get(key, { consistency: 'bounded', maxStaleMs: hourMs, timeoutMs });

  await stale.cutOff([first, second]);
  await cluster.settled([first, second]);
  const write = (line: string, body?: string) =>
    eventually(() => success<{ index: number }>(send(first, line, body)));
  const lease = await eventually(() => newLease(first, hourMs));
  paths.push(...pathsOfRoutes(stale, lease));
  await write(`POST /locks/${word}?lease=${lease}`);
  await write(`PUT /limits?prefix=${word}/&size=1MiB`);
  await eventually(() => Promise.all([written.write(word), added.write(word)]));
  const { index } = await write(`PUT /kv/${key}`, `"${word}"`);
  const writtenAt = performance.now();
  await until(
    'the writes are older than the default of maxStaleMs',
    () => performance.now() > writtenAt + 1000,
  );

  const readAll = (table: StateReadOptions[]) =>
    Promise.all(
      table.flatMap((options) =>
        paths.map(([name, read]) =>
          eventually(async () => ({ name, options, isFresh: await read(options) })),
        ),
      ),
    );
  const waiting = readAll([
    {},
    { consistency: 'linearizable' },
    { consistency: 'lease' },
    { consistency: 'bounded' },
    { consistency: 'bounded', maxStaleMs: 900 },
    { consistency: 'bounded', maxStaleMs: hourMs, minIndex: index },
    { consistency: 'local', minIndex: index },
  ]);
  const served = await readAll([
    { consistency: 'local' },
    { consistency: 'local', minIndex: oldIndex },
    { consistency: 'bounded', maxStaleMs: hourMs },
  ]);
  await success(send(stale, 'DELETE /faults', {}));

  expect(served.filter(({ isFresh }) => isFresh)).toEqual([]);
  expect((await waiting).filter(({ isFresh }) => !isFresh)).toEqual([]);
});
