import { expect, it } from 'vitest';
import { droppedResult } from './command-failure.js';
import { TestReplica } from './test/replicas.js';

it('drops the oldest large results, also after a restore, and still applies their commands once', () => {
  const one = new TestReplica();
  const session = one.register();
  const small = one.keyed('small', 'a');
  one.keyed('k', 'large');
  one.command(session, 1, 'large');
  const two = one.copy();
  for (const replica of [one, two]) {
    const third = replica.command(session, 2, 'large');
    expect(replica.keyed('k', 'large')).toMatchObject({ result: droppedResult });
    replica.keyed('l', 'large');
    expect(replica.command(session, 1, 'large')).toMatchObject({ result: droppedResult });
    expect(replica.command(session, 2, 'large')).toEqual(third);
    expect(replica.keyed('small', 'a')).toEqual(small);
    expect(replica.list.words).toHaveLength(5);
  }
  expect(two.snapshot()).toEqual(one.snapshot());
});

it('does not count results that were acknowledged, or whose session is closed', () => {
  const one = new TestReplica();
  const first = one.keyed('k', 'large');
  for (const session of [one.register(), one.register()]) {
    for (const sequence of [1, 2]) one.command(session, sequence, 'large', sequence);
    one.take({ type: 'close', session });
  }
  expect(one.keyed('k', 'large')).toEqual(first);
});
