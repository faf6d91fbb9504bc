import { expect, it } from 'vitest';
import { Budget } from '../budget/budget.js';
import { WatchedStore } from './test/watched-store.js';

const MIB = 1024 * 1024;
const all = { prefix: [''] };
const large = 'x'.repeat(70_000);
const times = <T>(length: number, make: (i: number) => T) =>
  Array.from({ length }, (_, i) => make(i));

function openUntilRefused(store: WatchedStore, names: Parameters<WatchedStore['open']>[0]) {
  const readers = [];
  try {
    while (readers.length < 5000) readers.push(store.openLater(names));
  } catch (error) {
    expect(error).toMatchObject({ status: 429, body: { code: 'overloaded', retryable: true } });
  }
  return readers;
}

it('admits fewer streams if they have more names, and another one when one is closed', () => {
  const store = new WatchedStore({ streamBytes: MIB });
  const narrow = openUntilRefused(store, all);
  narrow[0]!.watch.close();
  expect(openUntilRefused(store, all)).toHaveLength(1);
  store.hub.endAll('stale');
  expect(store.budget.usedBytes).toBe(0);
  const wide = openUntilRefused(store, { key: times(100, (i) => `key/${i}`) });
  expect(wide.length).toBeLessThan(narrow.length / 2);
});

it('streams that read nothing leave more than a third of the budget to other requests', () => {
  const store = new WatchedStore({}, new Budget(8 * MIB));
  store.set('a', large);
  for (const reader of openUntilRefused(store, all)) reader.hasRoom = false;
  store.send();
  let most = 0;
  for (let i = 0; i < 40; i++) {
    store.set('b', large);
    most = Math.max(most, store.budget.usedBytes);
  }
  expect(most).toBeGreaterThan(4 * MIB);
  expect(most).toBeLessThanOrEqual(5 * MIB);
});

it('a slow stream gives its backlog back when other requests lack memory, and loses no change', () => {
  const store = new WatchedStore();
  const reader = store.open(all, null, false);
  const idleBytes = store.budget.usedBytes;
  const changes = times(80, (i) => (store.set('a', large), `change ${i + 1}`));
  store.hub.tick();
  expect(store.budget.usedBytes).toBeGreaterThan(idleBytes);
  store.hub.tick(MIB);
  expect(store.budget.usedBytes).toBe(idleBytes);
  store.readAll(reader);
  expect(reader.summary).toEqual(['reset start', ...changes]);
});

it('a stream continues while requests fill the budget, and a new one is refused', () => {
  const store = new WatchedStore();
  const { budget } = store;
  const reader = store.open(all);
  for (let bytes = budget.limitBytes; bytes >= 1;) if (budget.reserve(bytes) === null) bytes >>= 1;
  store.set('a', large);
  store.send();
  expect(reader.summary).toEqual(['reset start', 'change 1']);
  expect(openUntilRefused(store, all)).toEqual([]);
});

it('a slow reset keeps no former value of a key that it does not select', () => {
  const store = new WatchedStore({ backlogBytes: 10_000 });
  const overwrite = () => times(500, (i) => store.set(`b/${i}`, 'x'.repeat(1000)));
  for (const key of ['a/1', 'a/2']) store.set(key, large);
  overwrite();
  const reader = store.open({ prefix: ['a/'] }, null, false);
  const { keys } = store.machine.store;
  const slabsBefore = new Set(Array.from(keys.records(), ({ buffer }) => buffer));
  overwrite();
  const newSlabs = new Set(Array.from(keys.records(), ({ buffer }) => buffer));
  expect([...newSlabs].filter((slab) => !slabsBefore.has(slab)).length).toBeLessThan(2);
  store.readAll(reader);
  expect(reader.summary).toEqual(['reset start']);
});

it('many streams count a change, and the value that it replaces, only once', () => {
  const store = new WatchedStore({ backlogBytes: 3 * large.length });
  for (const key of ['a', 'b']) store.set(key, large);
  const readers = times(20, () => store.open(all, null, false));
  store.set('b', large);
  for (const reader of readers) {
    store.readAll(reader);
    expect(reader.summary).toEqual(['reset start', 'change 3']);
  }
});

it('ends a reset whose former values do not fit, without completing it', () => {
  const store = new WatchedStore({ backlogBytes: 2 * large.length });
  for (const key of ['a', 'b', 'c']) store.set(key, large);
  const reader = store.open(all, null, false);
  store.apply({ type: 'remove-prefix', prefix: '', limit: 9 });
  expect([reader.isEnded, reader.events, store.budget.usedBytes]).toEqual([true, [], 0]);
});

it('after a reset has run out of memory, large resets run one at a time for ten seconds', () => {
  const store = new WatchedStore({ backlogBytes: 10_000 });
  for (const key of ['a', 'b']) store.set(key, large);
  store.open(all, null, false);
  store.set('b', large);
  const first = store.open(all, null, false);
  expect(() => store.open(all)).toThrow('one large reset at a time');
  expect(store.open({ key: ['small'] }).summary).toEqual(['reset start']);
  store.readAll(first);
  store.open(all, null, false);
  store.tick(10_000);
  expect(store.open(all).summary).toEqual(['reset start']);
});

it('a burst that does not fit into the backlogs is sent from the history', () => {
  const store = new WatchedStore({ backlogBytes: 10_000 });
  const readers = times(10, () => store.open(all));
  const changes = times(100, (i) => (store.set('a'), `change ${i + 1}`));
  store.send();
  for (const { summary } of readers) expect(summary).toEqual(['reset start', ...changes]);
});

it('ends a stream whose next change is neither in its backlog nor in the history, and no other', () => {
  const store = new WatchedStore({ historyBytes: 700, backlogBytes: 3000 });
  const [slow, quick] = [store.open(all, null, false), store.open(all)];
  for (let i = 0; i < 10; i++) {
    store.set('a');
    store.tick(1);
  }
  expect(slow.summary).toEqual(['reset start', 'end too-slow']);
  expect(quick.summary).toHaveLength(11);
});

it('pauses at the limit of unread text, until it has ended the streams that hold it', () => {
  const store = new WatchedStore({ unreadBytes: 700_000 });
  store.set('a', large);
  const [stuck, next] = [store.open(all, null, false), store.open(all)];
  expect(next.text).toBe('');
  store.tick(1001);
  expect([stuck.isEnded, next.summary]).toEqual([true, ['reset start']]);
});
