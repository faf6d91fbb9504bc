import { expect, it, onTestFinished, vi } from 'vitest';
import { History } from './history.js';
import { WatchedStore } from './test/watched-store.js';

const all = { prefix: [''] };
/** Room for three small changes. */
const shortHistory = { historyBytes: 700 };
const large = 'x'.repeat(70_000);

it('resumes at the oldest kept index with its removal, and resets before it', () => {
  const store = new WatchedStore(shortHistory);
  store.set('a');
  store.apply({ type: 'remove', key: 'a' });
  store.set('b');
  store.set('b');
  expect(store.open({ key: ['a'] }, 1).summary).toEqual(['change 2', 'progress 4']);
  store.set('b');
  expect(store.open({ key: ['a'] }, 1).summary).toEqual(['reset history-missing']);
  expect(store.open({ key: ['a'] }, 2).summary).toEqual(['progress 5']);
});

it.each([false, true])(
  'a snapshot ends the streams, and earlier cursors get a reset (later write: %s)',
  (writes) => {
    const store = new WatchedStore();
    store.set('a');
    const reader = store.open(all);
    const restoration = store.machine.restore();
    for (const chunk of new WatchedStore().machine.snapshot()) restoration.write(chunk);
    restoration.finish();
    store.index = 10;
    if (writes) store.set('b');
    expect(reader.summary).toEqual(['reset start', 'end history-missing']);
    expect(store.open({ key: ['a'] }, 9).events).toMatchObject([{ type: 'reset', items: [] }]);
    expect(store.open({ key: ['a'] }, 10).summary).toEqual([`progress ${store.index}`]);
  },
);

it('resets a cursor of another cluster, and one that this cluster has not reached', () => {
  const store = new WatchedStore();
  store.set('a');
  for (const cursor of [{ clusterId: 'theirs', index: 1 }, 2]) {
    expect(store.open(all, cursor).summary).toEqual(['reset other-cluster']);
  }
});

it('sends progress after two quiet seconds, however many other keys have changed', () => {
  const store = new WatchedStore(shortHistory);
  const reader = store.open({ prefix: ['a/'] });
  for (let i = 0; i < 10; i++) store.set('b');
  expect(store.tasks).toEqual([]);
  store.tick(1000);
  expect(reader.summary).toHaveLength(1);
  store.tick(1000);
  store.set('a/1');
  store.send();
  expect(reader.summary).toEqual(['reset start', 'progress 10', 'change 11']);
});

it('sends a large state in pieces, as it was at the start', () => {
  const store = new WatchedStore();
  for (const key of ['a', 'b', 'b']) store.set(key, large);
  const reader = store.open(all, null, false);
  expect(reader.events).toEqual([]);
  store.set('b');
  store.readAll(reader);
  expect(reader.events).toMatchObject([{ items: [{ index: 1 }, { index: 3 }] }, { index: 4 }]);
});

it.each([
  ['text', `x${'€\n😀\u0001'.repeat(9000)}`, 'utf8'],
  ['bytes', Buffer.alloc(50_000, 'fffe01', 'hex'), 'base64'],
] as const)(
  'sends a large value of %s unchanged, in a reset and in a change',
  (_, given, encoding) => {
    const store = new WatchedStore();
    store.set('a', given);
    const reader = store.open(all);
    store.set('a', given);
    store.send();
    const item = { key: 'a', value: Buffer.from(given).toString(encoding), encoding };
    expect(reader.events).toMatchObject([
      { items: [item] },
      { changes: [{ ...item, version: 2 }] },
    ]);
  },
);

it('a slow reset outlasts the history, however many other keys change', () => {
  const store = new WatchedStore(shortHistory);
  for (const key of ['a/1', 'a/2']) store.set(key, large);
  const reader = store.open({ prefix: ['a/'] }, null, false);
  store.set('a/1');
  for (let i = 0; i < 10; i++) store.set('b');
  store.tick(1000);
  store.readAll(reader);
  expect(reader.summary).toEqual(['reset start', 'change 3']);
});

it('reads the history once for streams that resume together, and not at all for current ones', () => {
  const store = new WatchedStore();
  const keys = Array.from({ length: 50 }, (_, i) => `k${i}`);
  const write = () => [...keys, ...keys].forEach((key) => store.set(key));
  const reads = vi.spyOn(History.prototype, 'after');
  onTestFinished(() => reads.mockRestore());
  write();
  const readers = keys.map((key, i) => store.openLater({ key: [key] }, i));
  store.send();
  write();
  store.send();
  expect(reads).toHaveBeenCalledOnce();
  for (const { summary } of readers) expect(summary).toHaveLength(5);
});

it('takes a break when sending has taken some milliseconds', () => {
  const store = new WatchedStore();
  const [first, second] = [store.open(all), store.open(all)];
  vi.spyOn(first, 'write').mockImplementation(() => (store.now += 10) > 0);
  store.set('a');
  store.tasks.shift()!();
  expect(second.summary).toHaveLength(1);
  store.send();
  expect(second.summary).toHaveLength(2);
});

it('ends its streams when it stops, and opens no more', () => {
  const store = new WatchedStore();
  store.open(all);
  store.hub.stop();
  expect(() => store.open(all)).toThrow('is stopping');
  expect(store.hub.metrics).toMatchObject({ streams: 0, endings: { stopped: 1 } });
});

it('each open stream lists the latest members once, after its changes, also if its reader is slow', () => {
  const store = new WatchedStore();
  const [quick, slow] = [store.open(all), store.open(all)];
  const membership = (configurationIndex: number) => ({
    configurationIndex,
    members: [{ id: 'n4', url: 'http://n4' }],
  });
  slow.hasRoom = false;
  for (const index of [1, 2]) {
    store.set('a');
    store.hub.announce(membership(index));
    store.send();
  }
  store.tick(2000);
  store.readAll(slow);
  store.tick(2000);
  const listed = ({ events }: typeof quick) =>
    events.flatMap((event) => ('membership' in event ? [event.membership] : []));
  expect(listed(quick)).toEqual([membership(1), membership(2)]);
  expect(listed(slow)).toEqual([membership(2)]);
  expect(slow.summary.slice(1)).toEqual(['change 1', 'change 2', 'progress 2', 'progress 2']);
});
