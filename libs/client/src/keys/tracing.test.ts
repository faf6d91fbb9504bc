import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { expect, it, onTestFinished, vi } from 'vitest';
import { after, FakeCluster, refusal } from '../test/fake-cluster.js';

function record(event: string, describe = (message: unknown) => message): unknown[] {
  const seen: unknown[] = [];
  const name = `tracing:quorate:call:${event}`;
  const listener = (message: unknown) => seen.push(describe(message));
  subscribe(name, listener);
  onTestFinished(() => void unsubscribe(name, listener));
  return seen;
}

it('a published call has its operation and its full key, but no value, result or token', async () => {
  const db = new FakeCluster().connect(undefined, { token: 'secret' }).withPrefix('p/');
  const messages = record('asyncEnd');
  await after(100, db.set('a', 'value', { fence: { lock: 'l', token: 7 } }));
  expect(await after(100, db.get('b'))).toBe('p/b');
  await after(100, db.remove('c'));
  await after(100, db.increment('d'));
  await after(100, db.txn({ then: [{ type: 'set', key: 'e', value: 'value' }] }));
  expect(messages).toEqual([
    { operation: 'set', key: 'p/a' },
    { operation: 'get', key: 'p/b' },
    { operation: 'remove', key: 'p/c' },
    { operation: 'increment', key: 'p/d' },
    { operation: 'txn' },
  ]);
});

it.each(['start', 'asyncEnd'])(
  "each call of a batch publishes %s in its caller's context",
  async (event) => {
    const db = new FakeCluster().connect();
    const caller = new AsyncLocalStorage<string>();
    onTestFinished(() => caller.disable());
    const callers = record(event, () => caller.getStore());
    const names = ['ann', 'ben', 'cleo'];
    await after(100, Promise.all(names.map((name) => caller.run(name, () => db.set(name, '')))));
    expect(callers).toEqual(names);
  },
);

// Vitest fails a run that has an unhandled rejection.
it('a failed call publishes its error, and rejects only for its caller', async () => {
  const cluster = new FakeCluster();
  cluster.intercept = ({ route }) =>
    route === 'GET /status' ? undefined : refusal(403, 'forbidden');
  const messages = record('error');
  const error = await after(100, cluster.connect().set('a', '1'));
  expect(error).toMatchObject({ code: 'forbidden' });
  expect(messages).toEqual([{ operation: 'set', key: 'a', error }]);
});

it.each([undefined, {}])(
  'the client works and publishes nothing if diagnostics_channel is %j',
  async (module) => {
    const getModule = vi.spyOn(process, 'getBuiltinModule').mockReturnValue(module);
    vi.resetModules();
    onTestFinished(() => void vi.resetModules());
    const { connect } = await import('../connect.js').finally(() => getModule.mockRestore());
    const messages = record('start');
    const db = connect('http://n1', { fetch: new FakeCluster().fetch });
    expect(await after(100, db.get('a'))).toBe('a');
    expect(messages).toEqual([]);
  },
);
