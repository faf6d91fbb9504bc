import { oneNode } from '@quorate/test-kit/clusters/one-node';
import { FlowProducer, Queue, QueueEvents, type QueueOptions, Worker } from 'bullmq';
import { expect, it, onTestFinished } from 'vitest';
import { createBackend } from './index.js';
import { checkDatabase } from './redis-databases.js';

const newClient = oneNode();
const sentinels = [{ host: 'one' }, { host: 'two' }];

function openBoth(first: object, second: object): void {
  const db = newClient();
  for (const connection of [first, second]) checkDatabase(db, 'shop', 'mail', connection);
}

it.each([
  [{ db: 1 }, { db: 2 }],
  [{ host: 'eu' }, { host: 'us' }],
  [{ host: 'eu' }, { host: 'eu', db: 1 }],
  [{ port: 6379 }, { port: 6380 }],
  [{ path: '/a.sock' }, { path: '/b.sock' }],
  [{ url: 'redis://eu/1' }, { url: 'redis://eu/2' }],
  [{ options: { db: 1 } }, { options: { db: 2 } }],
  [{ options: { socket: { host: 'eu' } } }, { options: { socket: { host: 'us' } } }],
  [
    { sentinels, name: 'eu' },
    { sentinels, name: 'us' },
  ],
  [
    { startupNodes: [{ host: 'eu' }], options: {} },
    { startupNodes: [{ host: 'us' }], options: {} },
  ],
])('rejects one queue with the connections %j and %j', (first, second) => {
  expect(() => openBoth(first, second)).toThrow('its own BullMQ option prefix');
});

it.each([
  [{}, { host: 'eu' }],
  [{ host: 'eu' }, { maxRetriesPerRequest: null }],
  [{ host: 'eu' }, { host: 'eu', port: '6379', db: 0, password: 'secret' }],
  [{ host: '127.0.0.1' }, { port: 6379 }],
  [{ url: 'rediss://user:secret@eu:6380/2' }, { options: { host: 'EU', port: 6380, db: 2 } }],
  [
    { sentinels, name: 'eu' },
    { sentinels: sentinels.toReversed(), name: 'eu', db: 0 },
  ],
])('accepts one queue with the connections %j and %j', (first, second) => {
  expect(() => openBoth(first, second)).not.toThrow();
});

it.each([
  { db: 1 },
  { host: 'eu', db: '10' },
  { url: 'redis://eu/1' },
  { url: 'redis://eu?db=1' },
  { options: { database: 1 } },
  { sentinels, name: 'eu', db: 1 },
])('rejects the connection %j without a prefix, whatever other processes open', (connection) => {
  const open = () => new Queue('mail', { connection }, createBackend(newClient()));
  expect(open).toThrow(
    /database 10?, .* remove the database number.*keeps the stored jobs.*prefix/,
  );
});

it('names both databases, without their credentials', () => {
  const open = () => openBoth({ url: 'redis://ann:secret@eu/1' }, { host: 'us', password: 'x' });
  expect(open).toThrow('connections eu:6379/1 and us:6379/0.');
});

it('remembers the last 10,000 queues', () => {
  const db = newClient();
  for (let i = 0; i <= 10_000; i++) checkDatabase(db, 'shop', `q${i}`, { db: 1 });
  expect(() => checkDatabase(db, 'shop', 'q1', { db: 2 })).toThrow('q1');
  expect(() => checkDatabase(db, 'shop', 'q0', { db: 2 })).not.toThrow();
});

it("no class of BullMQ reaches another tenant's queue, unless a prefix keeps them apart", async () => {
  const db = newClient();
  const [ann, bob] = [{ connection: { host: 'eu' } }, { connection: { host: 'us' } }];
  const backend = (keyPrefix = 'shop/') => createBackend(db.withPrefix(keyPrefix));
  const count = async (name: string, options: QueueOptions, keyPrefix?: string) => {
    const queue = new Queue(name, options, backend(keyPrefix));
    return queue.count().finally(() => queue.close());
  };
  await count('mail', ann);
  const flows = new FlowProducer(bob, backend());
  onTestFinished(() => flows.close());

  expect(() => new Queue('mail', bob, backend())).toThrow('Redis connections');
  expect(() => new Worker('mail', null, bob, backend())).toThrow('Redis connections');
  expect(() => new QueueEvents('mail', bob, backend())).toThrow('Redis connections');
  const flow = { name: 'all', queueName: 'other', children: [{ name: 'one', queueName: 'mail' }] };
  await expect(flows.add(flow)).rejects.toThrow('Redis connections');

  expect(await count('mail', ann)).toBe(0);
  expect(await count('other', bob)).toBe(0);
  expect(await count('mail', { ...bob, prefix: 'bob' })).toBe(0);
  expect(await count('mail', bob, 'bob/')).toBe(0);
});
