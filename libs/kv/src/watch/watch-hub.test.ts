import { fc, test } from '../../../../vitest.properties.js';
import { selects } from '@quorate/contract';
import { expect, it, vi } from 'vitest';
import { WatchedStore } from './test/watched-store.js';

const all = { prefix: [''] };
/** Room for three small changes. */
const shortHistory = { historyBytes: 700 };
const large = 'x'.repeat(70_000);

const name = (minLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b'), minLength, maxLength: 3 });
const selections = fc.record({
  prefix: fc.array(name(0), { maxLength: 3 }),
  key: fc.array(name(1), { maxLength: 3 }),
  lock: fc.constant([]),
});
const action = fc.constantFrom('set', 'set', 'set', 'clear', 'tick', 'drain', 'resume');

const runs = fc.array(fc.tuple(action, name(1)), { minLength: 60 });

test.prop([selections, runs, fc.nat(4000)])(
  'a slow reader that resumes has the state of its cursor after each event, and skips changes only by a reset',
  (selection, steps, historyBytes) => {
    const store = new WatchedStore({ historyBytes });
    const states: [string, number][][] = [[]];
    const readers = [store.open(selection, null, false)];
    const events = () =>
      readers.flatMap((reader) => reader.events).filter((event) => event.type !== 'end');
    const resume = (hasRoom: boolean) => {
      readers.at(-1)!.watch.close();
      readers.push(store.open(selection, events().at(-1)!.index, hasRoom));
    };
    for (const [step, key] of steps) {
      if (step === 'set') store.set(key);
      else if (step === 'clear') store.apply({ type: 'remove-prefix', prefix: key, limit: 9 });
      else if (step === 'tick') store.tick(5000);
      else if (step === 'drain') readers.at(-1)!.watch.drained();
      else resume(false);
      states[store.index] = [...store.machine.keys.entries()]
        .filter(([one]) => selects(selection, { key: one }))
        .map(([one, { index }]) => [one, index]);
    }
    resume(true);

    let mirror = new Map<string, number>();
    let cursor = 0;
    for (const event of events()) {
      if (event.type === 'reset') {
        expect(event.items.map(({ key, index }) => [key, index])).toEqual(states[event.index]);
        mirror = new Map(states[event.index]);
      } else {
        for (const state of states.slice(cursor, event.index)) {
          expect(new Map(state)).toEqual(mirror);
        }
      }
      for (const change of event.type === 'change' ? event.changes : []) {
        expect(event.index).toBeGreaterThan(cursor);
        if (change.type === 'set') mirror.set(change.key, change.index);
        else if (change.type === 'remove') mirror.delete(change.key);
      }
      cursor = event.index;
      expect(mirror).toEqual(new Map(states[cursor]));
    }
    expect(cursor).toBe(store.index);
  },
);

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

it('sends progress after five quiet seconds, however many other keys have changed', () => {
  const store = new WatchedStore(shortHistory);
  const reader = store.open({ prefix: ['a/'] });
  for (let i = 0; i < 10; i++) store.set('b');
  expect(store.tasks).toEqual([]);
  store.tick(4000);
  expect(reader.summary).toHaveLength(1);
  store.tick(1000);
  store.set('a/1');
  store.send();
  expect(reader.summary).toEqual(['reset start', 'progress 10', 'change 11']);
});

it('ends a stream whose next change has left the history, and no other', () => {
  const store = new WatchedStore(shortHistory);
  const [slow, quick] = [store.open(all, null, false), store.open(all)];
  for (let i = 0; i < 4; i++) {
    expect(slow.isEnded).toBe(false);
    store.set('a');
    store.tick(1);
  }
  expect(slow.summary).toEqual(['reset start', 'end too-slow']);
  expect([slow.isEnded, quick.isEnded]).toEqual([true, false]);
});

it('sends a large state in pieces, as it was at the start', () => {
  const store = new WatchedStore();
  for (const key of ['a', 'b', 'b']) store.set(key, large);
  const reader = store.open(all, null, false);
  expect(reader.events).toEqual([]);
  store.set('b');
  reader.hasRoom = true;
  reader.watch.drained();
  store.send();
  expect(reader.events).toMatchObject([{ items: [{ index: 1 }, { index: 3 }] }, { index: 4 }]);
});

it('ends a reset that is not read in five minutes, without completing it', () => {
  const store = new WatchedStore();
  store.set('a', large);
  const reader = store.open(all, null, false);
  store.tick(300_001);
  expect([reader.isEnded, reader.events]).toEqual([true, []]);
});

it('pauses at the limit of unread text, until it has ended the streams that hold it', () => {
  const store = new WatchedStore({ unreadLength: 1000 });
  store.set('a', large);
  const [stuck, next] = [store.open(all, null, false), store.open(all)];
  expect(next.text).toBe('');
  store.tick(1001);
  expect([stuck.isEnded, next.summary]).toEqual([true, ['reset start']]);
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

it('refuses a stream beyond the limit, until another is closed', () => {
  const store = new WatchedStore({ streams: 1 });
  const first = store.open(all);
  expect(() => store.open(all)).toThrow('limit of 1 watch streams');
  first.watch.close();
  const second = store.open(all);
  store.set('a');
  store.send();
  expect([first.summary.length, second.summary.length]).toEqual([1, 2]);
});

it('ends its streams when it stops, and opens no more', () => {
  const store = new WatchedStore();
  store.open(all);
  store.hub.stop();
  expect(() => store.open(all)).toThrow('is stopping');
  expect(store.hub.metrics).toMatchObject({ streams: 0, endings: { stopped: 1 } });
});
