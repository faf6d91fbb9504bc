import { expect, it } from 'vitest';
import { encodeCommand, KvStateMachine } from '@quorate/kv';
import { KeySubscription } from './key-subscription.js';

function subscribe(prefix: string) {
  const machine = new KvStateMachine();
  let index = 0;
  const apply = (data: Uint8Array) => machine.apply({ index: ++index, term: 1, data });
  const set = (key: string) => apply(encodeCommand({ type: 'set', key, value: Buffer.from('v') }));
  const remove = (key: string) => apply(encodeCommand({ type: 'remove', key }));
  return { machine, set, remove, subscription: new KeySubscription(machine, prefix) };
}

it('the first message has the index from which changes are reported; without changes no other follows', () => {
  const { subscription } = subscribe('');
  expect(subscription.next(0, 7)).toEqual({ index: 7, changes: [] });
  expect(subscription.next(1000, 8)).toBeNull();
});

it('a message has the latest change of each key with the prefix, in the order of the changes', () => {
  const { subscription, set, remove } = subscribe('a/');
  for (const key of ['a/1', 'a/2', 'b']) set(key);
  remove('a/1');
  remove('a/none');
  expect(subscription.next(0, 9)).toEqual({
    index: 9,
    changes: [
      { key: 'a/2', index: 2, bytes: 1 },
      { key: 'a/1', index: 4, bytes: null },
    ],
  });
});

it('a subscription sends at most four messages per second', () => {
  const { subscription, set } = subscribe('');
  const at: number[] = [];
  for (let now = 0; now < 1000; now += 10) {
    set('k');
    if (subscription.next(now, 0) !== null) at.push(now);
  }
  expect(at).toEqual([0, 250, 500, 750]);
});

it('a message lists no keys when more than 100 have changed', () => {
  const { subscription, set } = subscribe('');
  for (let i = 0; i < 100; i++) set(`k${i}`);
  expect(subscription.next(0, 100)?.changes).toHaveLength(100);
  for (let i = 0; i < 101; i++) set(`k${i}`);
  expect(subscription.next(250, 201)).toEqual({ index: 201, changes: null });
  set('k');
  expect(subscription.next(500, 202)?.changes).toHaveLength(1);
});

it('a message lists no keys when a snapshot has replaced the state', () => {
  const { subscription, machine } = subscribe('a/');
  const restoration = machine.restore();
  for (const chunk of new KvStateMachine().snapshot()) restoration.write(chunk);
  restoration.finish();
  expect(subscription.next(0, 5)).toEqual({ index: 5, changes: null });
});

it('an ended subscription reports no changes', () => {
  const { subscription, set } = subscribe('');
  subscription.next(0, 0);
  subscription.end();
  set('k');
  expect(subscription.next(1000, 1)).toBeNull();
});
